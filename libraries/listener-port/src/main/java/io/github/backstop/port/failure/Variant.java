// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

/**
 * Tells apart errors that one line throws with one class. Each text is empty if the exception has none.
 *
 * @param pattern the start of the root cause's message, with an asterisk for each number and quoted value
 */
public record Variant(String sqlState, String errorCode, String pattern) {
    public static final Variant NONE = new Variant("", "", "");
    /** The pattern of the messages that are left when a group has too many. */
    public static final String OTHER_TEXTS = "(other texts)";

    public boolean holdsOtherTexts() {
        return pattern.equals(OTHER_TEXTS);
    }

    /** Returns the codes in words, or an empty string. */
    public String codes() {
        String state = sqlState.isEmpty() ? "" : "SQL state " + sqlState;
        return errorCode.isEmpty() ? state : (state.isEmpty() ? "" : state + ", ") + "error code " + errorCode;
    }
}
