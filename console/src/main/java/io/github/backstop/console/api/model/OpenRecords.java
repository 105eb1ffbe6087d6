// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.fleet.text.ShortText;
import java.lang.reflect.RecordComponent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;

/** Reads an MXBean's answer into a record whose components have the same names. Long strings are cut, visibly. */
public final class OpenRecords {

    private OpenRecords() {
    }

    public static <R extends Record> List<R> list(Class<R> type, CompositeData[] rows) {
        return Stream.of(rows).map(row -> read(type, row)).toList();
    }

    public static <R extends Record> R read(Class<R> type, CompositeData data) {
        RecordComponent[] components = type.getRecordComponents();
        try {
            return type.getConstructor(Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new))
                    .newInstance(Stream.of(components).map(component -> value(data, component.getName())).toArray());
        } catch (ReflectiveOperationException | IllegalArgumentException mismatch) {
            throw new IllegalStateException("cannot read the port's answer; deploy console and adapter of one release",
                    mismatch);
        }
    }

    static Map<String, String> map(TabularData rows) {
        Map<String, String> map = new LinkedHashMap<>();
        rows.values().stream().map(CompositeData.class::cast)
                .forEach(row -> map.put((String) row.get("key"), (String) value(row, "value")));
        return map;
    }

    private static Object value(CompositeData data, String name) {
        Object value = data.containsKey(name) ? data.get(name) : "";
        if (value instanceof String[] texts) {
            return List.of(texts);
        }
        return value instanceof String text ? ShortText.cut(text) : value;
    }
}
