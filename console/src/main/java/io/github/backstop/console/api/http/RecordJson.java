// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/** Writes records as JSON, in the order of their components. The result is the same on every server. */
public final class RecordJson {

    /** The static methods of {@code Json} search the class path on each call. */
    public static final JsonProvider JSON = JsonProvider.provider();

    private RecordJson() {
    }

    public static JsonObject object(Object answer) {
        return value(answer).asJsonObject();
    }

    private static JsonValue value(Object value) {
        if (value instanceof JsonValue json) {
            return json;
        } else if (value instanceof Record fields) {
            return components(fields);
        } else if (value instanceof Optional<?> optional) {
            return value(optional.orElse(null));
        } else if (value instanceof Map<?, ?> map) {
            JsonObjectBuilder object = JSON.createObjectBuilder();
            map.forEach((key, entry) -> object.add(key.toString(), value(entry)));
            return object.build();
        } else if (value instanceof Collection<?> elements) {
            JsonArrayBuilder array = JSON.createArrayBuilder();
            elements.forEach(element -> array.add(value(element)));
            return array.build();
        } else if (value instanceof Boolean flag) {
            return flag ? JsonValue.TRUE : JsonValue.FALSE;
        } else if (value instanceof Number number) {
            return JSON.createValue(new BigDecimal(number.toString()));
        }
        return value == null ? JsonValue.NULL : JSON.createValue(value.toString());
    }

    private static JsonObject components(Record fields) {
        JsonObjectBuilder object = JSON.createObjectBuilder();
        for (RecordComponent component : fields.getClass().getRecordComponents()) {
            try {
                object.add(component.getName(), value(component.getAccessor().invoke(fields)));
            } catch (ReflectiveOperationException hidden) {
                throw new LinkageError(fields.getClass() + " must be public", hidden);
            }
        }
        return object.build();
    }
}
