// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.settings;

/**
 * A property value that Backstop refuses; the message is fit for the operator as it stands:
 * {@code maximumRetries=-5 is invalid; expected -1 (never stop) or 0 to 2147483647}.
 */
public class InvalidPropertyException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    private final String property;
    private final String value;
    private final String allowed;

    /** @param allowed the valid values, to be read after "expected" */
    public InvalidPropertyException(String property, String value, String allowed) {
        this(property, value, allowed, "expected " + allowed);
    }

    private InvalidPropertyException(String property, String value, String allowed, String explanation) {
        super(property + "=" + value + " is invalid; " + explanation);
        this.property = property;
        this.value = value;
        this.allowed = allowed;
    }

    /** Refuses a value for a reason that is a clause of its own, such as "it requires userName". */
    public static InvalidPropertyException because(String property, String value, String reason) {
        return new InvalidPropertyException(property, value, reason, reason);
    }

    public String property() {
        return property;
    }

    /** The refused value as text; {@code ***} for a confidential property. */
    public String value() {
        return value;
    }

    public String allowed() {
        return allowed;
    }
}
