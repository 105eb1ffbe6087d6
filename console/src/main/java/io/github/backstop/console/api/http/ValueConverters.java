// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import jakarta.ws.rs.ext.ParamConverter;
import jakarta.ws.rs.ext.ParamConverterProvider;
import jakarta.ws.rs.ext.Provider;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;

/** Reads numbers and flags as {@link ValueRule} checked them: without surrounding spaces. */
@Provider
public class ValueConverters implements ParamConverterProvider {

    private static final Map<Class<?>, Function<String, ?>> PARSERS = Map.of(Integer.class, Integer::valueOf,
            Long.class, Long::valueOf, Boolean.class, Boolean::valueOf, Instant.class, Instant::parse);

    @Override
    public <T> ParamConverter<T> getConverter(Class<T> type, Type genericType, Annotation[] annotations) {
        Function<String, ?> parser = PARSERS.get(type);
        return parser == null ? null : new ParamConverter<>() {
            @Override
            public T fromString(String value) {
                return value == null ? null : type.cast(parser.apply(value.strip()));
            }

            @Override
            public String toString(T value) {
                return value.toString();
            }
        };
    }
}
