// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.explain;

/** Writes times and settings with their units. */
public final class Quantities {

    private Quantities() { }

    /** Returns whole seconds in the largest unit that is exact, as in "15 minutes" or "90 seconds". */
    public static String time(long seconds) {
        if (seconds == 0 || seconds % 60 != 0) {
            return of(String.valueOf(seconds), "seconds");
        }
        return seconds % 3600 == 0 ? of(String.valueOf(seconds / 3600), "hours")
                : of(String.valueOf(seconds / 60), "minutes");
    }

    /** A negative number is a code, such as -1 for no limit, so it gets no unit. */
    public static String of(String value, String unit) {
        if (unit.isEmpty() || !value.matches("\\d+")) {
            return value;
        }
        return value + " " + (value.equals("1") ? unit.replaceFirst("s$", "") : unit);
    }
}
