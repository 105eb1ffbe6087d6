// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.liberty;

import io.github.backstop.description.application.Origin.ConfigElement;
import io.github.backstop.description.server.ServerObject;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The words by which an error in Liberty's log shows that it is about one of the installation's objects. */
final class InstalledNames {
    /** Each is an id, a feature, or an attribute with its value. */
    private final List<List<String>> phrases = new ArrayList<>();

    InstalledNames(LibertyConfiguration configuration, List<ServerObject> objects) {
        objects.stream().flatMap(object -> LibertyElements.of(object).stream())
                .forEach(element -> add(configuration, element));
    }

    private void add(LibertyConfiguration configuration, ConfigElement element) {
        if (!element.text().isEmpty()) {
            phrases.add(List.of(element.text()));
        }
        element.attributes().forEach((name, value) -> {
            if (name.equals(LibertyElements.ID)) {
                phrases.add(List.of(value));
            } else {
                phrases.add(List.of(name, value));
                phrases.add(List.of(name, configuration.resolve(value)));
            }
        });
        element.children().forEach(child -> add(configuration, child));
    }

    /** Liberty ignores the case of features and attributes. */
    boolean appearIn(String message) {
        return phrases.stream().anyMatch(words -> words.stream()
                .allMatch(word -> pattern(word, Pattern.CASE_INSENSITIVE).matcher(message).find()));
    }

    static boolean hasName(String message, String name) {
        return pattern(name, 0).matcher(message).find();
    }

    /** The text is in the server's language, so only the name's place between spaces and punctuation is known. */
    private static Pattern pattern(String name, int flags) {
        return Pattern.compile("(?<![\\w./-])" + Pattern.quote(name) + "(?![\\w/-]|\\.\\w)", flags);
    }
}
