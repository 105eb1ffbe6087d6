// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.edit;

import java.util.Map;
import java.util.regex.Pattern;

/** A duration of Liberty's configuration, such as {@code 1m30s}. IBM's adapter and Backstop take milliseconds. */
public final class LibertyDuration {
    private static final Pattern NAMES = Pattern.compile("(?i).*(Interval|Timeout)");
    private static final Pattern PART = Pattern.compile("(\\d{1,9})(ms|d|h|m|s)");
    private static final Map<String, Long> MILLIS = Map.of("ms", 1L, "s", 1000L, "m", 60_000L, "h", 3_600_000L,
            "d", 86_400_000L);

    private LibertyDuration() { }

    public static boolean isDuration(String attribute) {
        return NAMES.matcher(attribute).matches();
    }

    /** Returns any other text as it is, a plain number too. */
    public static String millis(String duration) {
        return duration.isEmpty() || !PART.matcher(duration).replaceAll("").isBlank() ? duration
                : String.valueOf(PART.matcher(duration).results()
                        .mapToLong(part -> Long.parseLong(part.group(1)) * MILLIS.get(part.group(2))).sum());
    }
}
