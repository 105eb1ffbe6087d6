// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.console.text.Wording;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.QueryParam;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A query parameter of a resource method, declared directly or in a {@code @BeanParam}. */
public record DeclaredParameter(String name, ValueRule rule, boolean repeatable) {

    public static List<DeclaredParameter> of(Method method) {
        return Stream.of(method.getParameters()).flatMap(parameter -> of(parameter, parameter.getType())).toList();
    }

    private static Stream<DeclaredParameter> of(AnnotatedElement element, Class<?> type) {
        if (element.isAnnotationPresent(BeanParam.class)) {
            return Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
                    .flatMap(declaring -> Stream.of(declaring.getDeclaredFields()))
                    .flatMap(field -> of(field, field.getType()));
        }
        Accepts accepts = element.getAnnotation(Accepts.class);
        return Stream.ofNullable(element.getAnnotation(QueryParam.class)).map(query -> new DeclaredParameter(
                query.value(), accepts == null ? ValueRule.TEXT : accepts.value(), type == List.class));
    }

    void check(List<String> values) {
        if (values.size() > 1 && !repeatable) {
            throw new InvalidRequestException("%s is given more than once", Wording.parameter(name));
        }
        values.forEach(value -> rule.check(name, Objects.requireNonNullElse(value, "")));
    }
}
