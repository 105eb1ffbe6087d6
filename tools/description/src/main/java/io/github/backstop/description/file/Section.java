// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import io.github.backstop.common.property.PropertyTable;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** A mapping of the file. Each value is a text, a list of texts, or another section. */
final class Section {
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final Map<String, List<String>> lists = new HashMap<>();
    private final Map<String, Section> sections = new LinkedHashMap<>();

    void put(String key, String text) {
        texts.put(key, text);
    }

    void put(String key, List<String> list) {
        lists.put(key, list);
    }

    void put(String key, Section section) {
        sections.put(key, section);
    }

    /** Returns an empty text if the key is missing. */
    String text(String key) {
        return texts.getOrDefault(key, "");
    }

    Map<String, String> texts() {
        return texts;
    }

    /** Returns the texts whose keys the table has. */
    Map<String, String> texts(PropertyTable table) {
        Map<String, String> some = new LinkedHashMap<>(texts);
        some.keySet().removeIf(key -> table.find(key).isEmpty());
        return some;
    }

    List<String> list(String key) {
        return lists.getOrDefault(key, List.of());
    }

    Optional<Section> find(String key) {
        return Optional.ofNullable(sections.get(key));
    }

    /** Returns an empty section if the key is missing. */
    Section section(String key) {
        return find(key).orElseGet(Section::new);
    }

    /** Converts each section within that of the key. */
    <T> Map<String, T> each(String key, BiFunction<String, Section, T> conversion) {
        Map<String, T> converted = new LinkedHashMap<>();
        section(key).sections.forEach((name, section) -> converted.put(name, conversion.apply(name, section)));
        return converted;
    }
}
