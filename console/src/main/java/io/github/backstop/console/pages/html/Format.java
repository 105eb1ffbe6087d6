// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

import io.github.backstop.port.failure.CauseLine;
import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.port.failure.Variants;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.regex.Pattern;

/** Numbers and names as the pages write them. */
public final class Format {

    private static final Pattern PACKAGE = Pattern.compile("(?:^|(?<=\\) after ))(?:[a-z]\\w*+\\.)++(?=[A-Z])");
    private static final Pattern UUID_ID = Pattern.compile("ID:\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private Format() { }

    public static String number(long value) {
        return String.format(Locale.ENGLISH, "%,d", value);
    }

    public static String count(long value, String noun) {
        return number(value) + ' ' + noun + (value == 1 ? "" : "s");
    }

    public static String size(int bytes) {
        if (bytes < 10_000) {
            return bytes < 0 ? "unknown size" : count(bytes, "byte");
        }
        return bytes < 1_000_000 ? bytes / 1000 + " kB" : String.format(Locale.ENGLISH, "%.1f MB", bytes / 1e6);
    }

    public static String age(Instant since) {
        Duration age = Duration.between(since, Instant.now());
        if (age.toHours() >= 2) {
            return age.toDays() >= 2 ? age.toDays() + " d" : age.toHours() + " h";
        }
        return age.toMinutes() >= 1 ? age.toMinutes() + " min" : Math.max(0, age.toSeconds()) + " s";
    }

    /** Removes the package from a class name that starts the text or follows a dead letter's reason code. */
    public static String unqualified(String text) {
        return PACKAGE.matcher(text).replaceFirst("");
    }

    /** Returns the telling part of an exception chain, for a row that already names a class and the frame. */
    public static String besideClass(String named, String chain) {
        String exception = CauseLine.exception(chain);
        String[] andMessage = exception.split(": ", 2);
        if (!named.endsWith(andMessage[0]) && !named.contains(andMessage[0] + " (")) {
            return unqualified(exception);
        }
        return andMessage.length == 2 ? andMessage[1] : "";
    }

    /** Returns whether a group's example must not be taken for the text of each of its messages. */
    public static boolean textsMayDiffer(long count, String pattern, String example) {
        return count > 1 && !example.isEmpty() && !Variants.standsFor(pattern, example);
    }

    /** Returns an exception chain in one short line. */
    public static String cause(String chain) {
        return unqualified(CauseLine.of(chain));
    }

    /** The ids of one queue manager differ only at their end. Those of one Artemis client end alike, so stay whole. */
    public static String shortId(String id) {
        return id.length() <= 24 || UUID_ID.matcher(id).matches() ? id
                : "…" + id.substring(id.length() - IdSearch.ENDING_LENGTH);
    }

    /** A binary one is padded with zeros. */
    public static String shortCorrelation(String id) {
        return id.startsWith("ID:") ? shortId(id.replaceFirst("(00)+$", "")) : id;
    }

    public static String or(String text, String ifEmpty) {
        return text.isBlank() ? ifEmpty : text;
    }

    /** Returns {@code DEAD_LETTER} as "Dead letter". */
    public static String label(String constant) {
        return constant.charAt(0) + constant.substring(1).toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
