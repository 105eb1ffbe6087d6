// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.privacy;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.common.privacy.ViewerLimit;
import jakarta.json.JsonString;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Copies an answer or a page's model with the {@link ViewerLimit} applied to every text in it. It runs where they are
 * written, so a new field or page is covered without anybody thinking of it.
 */
public final class LimitedView {
    /** Fields that start with an exception's class, or with Backstop's words up to the first colon. */
    private static final Set<String> EXCEPTIONS = Set.of("lastFailure", "cause", "pauseCause", "shortCause", "trace",
            "lastMove");
    /** Fields that may be an exception's message alone. */
    private static final Set<String> MESSAGES = Set.of("detail", "example", "pattern");
    /** The user's own request. */
    private static final Set<String> KEPT = Set.of("visit", "link");

    private LimitedView() {
    }

    /** A JSON object or array comes back as a map or list. */
    public static Object of(Object answer, boolean operator) {
        return ViewerLimit.appliesTo(operator) ? copy("", answer) : answer;
    }

    private static Object copy(String name, Object value) {
        if (KEPT.contains(name)) {
            return value;
        } else if (value instanceof String text) {
            return text(name, text);
        } else if (value instanceof JsonString text) {
            return text(name, text.getString());
        } else if (value instanceof Record fields) {
            return components(fields);
        } else if (value instanceof Optional<?> optional) {
            return optional.map(present -> copy(name, present));
        } else if (value instanceof List<?> list) {
            return list.stream().map(element -> copy(name, element)).toList();
        } else if (value instanceof Map<?, ?> map) {
            Map<Object, Object> entries = new LinkedHashMap<>();
            map.forEach((key, entry) -> entries.put(key, copy(key.toString(), entry)));
            return entries;
        }
        return value;
    }

    private static String text(String name, String text) {
        if (MESSAGES.contains(name)) {
            return "";
        } else if (ViewerLimit.isExceptionText(name)) {
            return Privacy.HIDDEN;
        }
        return EXCEPTIONS.contains(name) ? ViewerLimit.classesAndFrames(text) : ViewerLimit.sentence(text);
    }

    private static Record components(Record original) {
        RecordComponent[] components = original.getClass().getRecordComponents();
        try {
            Map<String, Object> values = new LinkedHashMap<>();
            for (RecordComponent component : components) {
                Method accessor = component.getAccessor();
                accessor.setAccessible(true);
                values.put(component.getName(), accessor.invoke(original));
            }
            Object[] shown = values.entrySet().stream()
                    .map(field -> copy(meaning(field.getKey(), values), field.getValue())).toArray();
            if (Arrays.equals(shown, values.values().toArray())) {
                return original;
            }
            Constructor<? extends Record> canonical = original.getClass().getDeclaredConstructor(
                    Stream.of(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            canonical.setAccessible(true);
            return canonical.newInstance(shown);
        } catch (ReflectiveOperationException impossible) {
            throw new LinkageError("cannot copy " + original.getClass(), impossible);
        }
    }

    /** A header's value is what its name says, and the text of a journal entry for a failure is an exception. */
    private static String meaning(String component, Map<String, Object> values) {
        if (component.equals("value") && values.get("name") instanceof String name
                && ViewerLimit.isExceptionText(name)) {
            return name;
        }
        return component.equals("text") && values.get("failure") instanceof Optional<?> failure && failure.isPresent()
                ? "trace" : component;
    }
}
