// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.util.Map;
import java.util.TreeMap;

/**
 * How many messages wait for a retry on one server. Without retryFor, none does.
 *
 * @param causes by the class of the exception, or "none" for a rollback without one
 */
public record WaitingCounts(Map<String, Long> causes) {

    static WaitingCounts of(Map<String, Long> byClass) {
        Map<String, Long> causes = new TreeMap<>();
        byClass.forEach((name, count) -> causes.merge(nameOf(name), count, Long::sum));
        return new WaitingCounts(causes);
    }

    private static String nameOf(String exceptionClass) {
        return exceptionClass.isEmpty() ? "none" : exceptionClass;
    }

    /** Returns the port's name for a key of {@link #causes}. */
    static String classOf(String cause) {
        return cause.equals("none") ? "" : cause;
    }

    public long total() {
        return causes.values().stream().mapToLong(Long::longValue).sum();
    }
}
