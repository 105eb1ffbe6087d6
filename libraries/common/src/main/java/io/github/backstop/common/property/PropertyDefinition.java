// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.property;

import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * One row of a property table. The tables are the single source for ra.xml, the consoles, the documentation and the
 * refusals, so a property is described here and nowhere else.
 *
 * @param type         String, Integer, Long, Double, Boolean or an enum
 * @param defaultValue value in force when nobody sets one; null when there is none
 * @param unit         unit of the value ("seconds"), or empty
 * @param meaning      one sentence for the administrator
 * @param interaction  what else it depends on, or empty
 * @param source       the rule or the product page it comes from, or empty
 * @param confidential never shown: neither logged nor listed
 * @param needs        what the start rules and {@code check} require of it
 */
public record PropertyDefinition<T>(String name, Class<T> type, T defaultValue, AllowedValues<T> allowed, String unit,
                                    String meaning, String interaction, String source, boolean confidential,
                                    Set<Need> needs) {
    /** What a port's property needs in order to work as it says. */
    public enum Need {
        /** Without outageDetection it would have no effect, so any value but its default is refused. */
        OUTAGE_DETECTION,
        /** It decides what becomes of a failing message, so {@code check} reports servers that differ in it. */
        SAME_ON_ALL_SERVERS
    }

    public PropertyDefinition {
        Objects.requireNonNull(name, "name");
        Objects.requireNonNull(type, "type");
        Objects.requireNonNull(allowed, "allowed");
        needs = Set.copyOf(needs);
        if (defaultValue != null && !allowed.contains(defaultValue)) {
            throw new InvalidPropertyException(name, String.valueOf(defaultValue), allowed.text());
        }
    }

    public PropertyDefinition(String name, Class<T> type, T defaultValue, AllowedValues<T> allowed, String unit,
                              String meaning, String interaction, String source, boolean confidential) {
        this(name, type, defaultValue, allowed, unit, meaning, interaction, source, confidential, Set.of());
    }

    /** A property that accepts everything its type can hold; narrow it with the {@code with} methods. */
    public static <T> PropertyDefinition<T> of(String name, Class<T> type, T defaultValue, String meaning) {
        AllowedValues<T> all = type == Boolean.class ? new AllowedValues<>(value -> true, "true or false")
                : AllowedValues.any();
        return new PropertyDefinition<>(name, type, defaultValue, all, "", meaning, "", "", false);
    }

    public static <E extends Enum<E>> PropertyDefinition<E> choice(String name, E defaultValue, String meaning) {
        Class<E> type = defaultValue.getDeclaringClass();
        return of(name, type, defaultValue, meaning).withAllowed(AllowedValues.oneOf(type));
    }

    public PropertyDefinition<T> withAllowed(AllowedValues<T> values) {
        return new PropertyDefinition<>(name, type, defaultValue, values, unit, meaning, interaction, source,
                confidential, needs);
    }

    public PropertyDefinition<T> withUnit(String text) {
        return new PropertyDefinition<>(name, type, defaultValue, allowed, text, meaning, interaction, source,
                confidential, needs);
    }

    public PropertyDefinition<T> withInteraction(String text) {
        return new PropertyDefinition<>(name, type, defaultValue, allowed, unit, meaning, text, source, confidential,
                needs);
    }

    public PropertyDefinition<T> withSource(String text) {
        return new PropertyDefinition<>(name, type, defaultValue, allowed, unit, meaning, interaction, text,
                confidential, needs);
    }

    public PropertyDefinition<T> asConfidential() {
        return new PropertyDefinition<>(name, type, defaultValue, allowed, unit, meaning, interaction, source, true,
                needs);
    }

    public PropertyDefinition<T> needing(Need... all) {
        return new PropertyDefinition<>(name, type, defaultValue, allowed, unit, meaning, interaction, source,
                confidential, Set.of(all));
    }

    /** The type to declare in ra.xml, which has no enums: they travel as their names. */
    public Class<?> declaredType() {
        return type.isEnum() ? String.class : type;
    }

    /** @throws InvalidPropertyException if the value is outside the allowed range */
    public T check(T value) {
        if (value == null || !allowed.contains(value)) {
            throw refusal(String.valueOf(value));
        }
        return value;
    }

    /**
     * Reads a value as administrators write it: surrounding blanks are dropped, enum names may be in any case.
     *
     * @throws InvalidPropertyException if the text is not of this type or outside the allowed range
     */
    public T parse(String text) {
        try {
            return check(type.cast(convert(text.trim())));
        } catch (InvalidPropertyException e) {
            throw e;
        } catch (IllegalArgumentException e) {
            throw refusal(text);
        }
    }

    /** The value as shown to people. A URL is shown without its credentials and query, which may hold a token. */
    public String show(Object value) {
        String text = confidential && value != null ? "***" : String.valueOf(value);
        return name.endsWith("URL") && !text.startsWith("file:")
                ? text.replaceFirst("(?s)^(\\w+:/+)?.*@", "$1***@").replaceFirst("(?s)\\?.*", "?***") : text;
    }

    private Object convert(String text) {
        if (type == String.class) {
            return text;
        } else if (type == Integer.class) {
            return Integer.valueOf(text);
        } else if (type == Long.class) {
            return Long.valueOf(text);
        } else if (type == Double.class) {
            return Double.valueOf(text);
        } else if (type == Boolean.class) {
            return booleanOf(text);
        } else if (type.isEnum()) {
            return constantOf(text);
        }
        throw new IllegalStateException("property " + name + " has the unsupported type " + type.getName());
    }

    private Boolean booleanOf(String text) {
        // Boolean.valueOf would silently read "yes" as false
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Boolean.valueOf(text);
        }
        throw new InvalidPropertyException(name, show(text), "true or false");
    }

    private T constantOf(String text) {
        for (T constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(text.toUpperCase(Locale.ROOT))) {
                return constant;
            }
        }
        throw refusal(text);
    }

    private InvalidPropertyException refusal(String value) {
        boolean needsUnit = !unit.isEmpty() && allowed.text().matches(".*\\d");
        return new InvalidPropertyException(name, show(value), allowed.text() + (needsUnit ? " " + unit : ""));
    }
}
