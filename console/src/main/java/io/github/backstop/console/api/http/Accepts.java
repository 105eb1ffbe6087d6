// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** The rule for a query parameter. Without this annotation it is {@link ValueRule#TEXT}. */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.PARAMETER, ElementType.FIELD})
public @interface Accepts {
    ValueRule value();
}
