// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.log;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/** Reads the codes of exceptions whose class says little, such as SQLException, JMSException and MQException. */
public final class ErrorCodes {
    private static final List<String> GETTERS = List.of("getErrorCode", "getReasonCode", "getReason", "getStatusCode");

    private ErrorCodes() {
    }

    /** Returns a text such as {@code SQL state 40001, error code 1213}, or an empty string. */
    public static String of(Throwable thrown) {
        StringJoiner codes = new StringJoiner(", ");
        if (thrown instanceof SQLException) {
            code(thrown, "getSQLState").ifPresent(state -> codes.add("SQL state " + state));
        }
        GETTERS.stream().flatMap(getter -> code(thrown, getter).stream()).findFirst()
                .ifPresent(code -> codes.add("error code " + code));
        return codes.toString();
    }

    /** Returns the name of a class with the codes that {@link #of} gave. Neither can quote a message. */
    public static String outline(String exceptionClass, String codes) {
        return codes.isEmpty() ? exceptionClass : exceptionClass + " [" + codes + "]";
    }

    private static Optional<String> code(Throwable thrown, String getter) {
        try {
            Object code = Getters.call(thrown, getter);
            // a reason in a string is prose, and may quote the message
            boolean isCode = code instanceof Integer || code instanceof Enum
                    || (code instanceof String && !getter.equals("getReason"));
            return isCode ? Optional.of(code.toString()).filter(text -> text.matches("(?!0$)[\\w.-]{1,40}"))
                    : Optional.empty();
        } catch (RuntimeException | LinkageError faultyToString) {
            return Optional.empty();
        }
    }
}
