// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** Copies of maps that keep their order, which {@code Map.copyOf} does not. */
final class Ordered {
    private Ordered() { }

    static <V> Map<String, V> copy(Map<String, V> map) {
        return Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }

    static <V, W> Map<String, W> mapped(Map<String, V> map, Function<V, W> change) {
        Map<String, W> changed = new LinkedHashMap<>();
        map.forEach((key, value) -> changed.put(key, change.apply(value)));
        return changed;
    }
}
