// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.rules;

import io.github.backstop.common.property.InvalidPropertyException;

/**
 * A setting that the adapter would refuse.
 *
 * @param value  as it may be shown
 * @param reason reads after "the adapter"
 */
public record Refusal(String property, String value, String reason) {
    static Refusal of(InvalidPropertyException refused, String value) {
        boolean expects = refused.getMessage().endsWith("is invalid; expected " + refused.allowed());
        String expectation = value.isEmpty() ? "requires " + refused.property() + " to be " : "expects ";
        return new Refusal(refused.property(), value, (expects ? expectation : "refuses that: ") + refused.allowed());
    }

    /** Returns one line, which reads as the object of "has". */
    @Override
    public String toString() {
        return ((value.isEmpty() ? "no " + property : property + "=" + value) + ", but the adapter " + reason)
                .replaceAll("[\\p{Cc}\\u2028\\u2029]", " ");
    }
}
