// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reduces exceptions to their classes, codes and frames, for those who may not read bodies. */
public final class ViewerLimit {
    private static final String CLASS = "(?:[\\w$]++\\.)++\\p{Lu}[\\w$]*+(?=: |; | at |\\n|$)";
    private static final Pattern LEADING_CLASS = compile(CLASS);
    /** Nothing marks the end of an exception's message, so all after its start goes, but for these. */
    private static final Pattern KEPT = compile("(?:\\n\\t| )at [\\w$./@<>-]++"
            + "\\((?:[\\w$]++\\.\\w++(?::\\d++)?|Native Method|Unknown Source)\\)"
            + "|\\nCaused by: " + CLASS + "|; (?:caused by|wrapped in) " + CLASS + "|\\n\\t\\[(?:SQL state|error code) "
            + "[\\w.-]++(?:, error code [\\w.-]++)?]|(MQRC_[A-Z_]++(?: \\d{4}\\b)?)");
    /** Where a text starts in a sentence: after any class, and in the wordings of releases up to 0.13.0. */
    private static final Pattern IN_SENTENCE = compile("(?<![\\w$.])(?:[a-z][\\w$]*+(?:\\.[a-z][\\w$]*+)*+"
            + "\\.\\p{Lu}[\\w$]*+|cause(?: was)?: [^:;]++|rejected[^:;]*+): |(?:Exception|Error): "
            + "|the bean asked for it, on message \\S+?: ");
    private static final Pattern IN_DUMP = compile("(?m)(\\.backstop_message: ).*");

    private ViewerLimit() {
    }

    private static Pattern compile(String regex) {
        return Pattern.compile(regex, Pattern.UNICODE_CHARACTER_CLASS);
    }

    public static boolean appliesTo(boolean operator) {
        return !operator && Privacy.ofThisServer().limitsViewers();
    }

    /** Returns whether a message property holds an exception's text. */
    public static boolean isExceptionText(String property) {
        return property.endsWith("backstop_message");
    }

    /** For a field that starts with the class of an exception, or with a phrase of Backstop's in its place. */
    public static String classesAndFrames(String exception) {
        Matcher leading = LEADING_CLASS.matcher(exception);
        int end = leading.lookingAt() ? leading.end() : exception.indexOf(": ");
        return end < 0 ? exception : hideFrom(exception, end);
    }

    /**
     * For entries of 0.13.0 and earlier, which have an exception's text in their sentence. New code uses a
     * {@link Sentence}. A text that quotes no exception stays as it is.
     */
    public static String sentence(String text) {
        String shown = IN_DUMP.matcher(text).replaceAll("$1" + Privacy.HIDDEN);
        Matcher start = IN_SENTENCE.matcher(shown);
        return start.find() ? hideFrom(shown, start.end() - ": ".length()) : shown;
    }

    private static String hideFrom(String text, int start) {
        StringBuilder shown = new StringBuilder(text.substring(0, start));
        Matcher kept = KEPT.matcher(text);
        int end = start;
        while (kept.region(end, text.length()).lookingAt()) {
            end = kept.end();
        }
        shown.append(text, start, end).append(end < text.length() ? ": " + Privacy.HIDDEN : "");
        for (kept.region(end, text.length()); kept.find();) {
            shown.append(kept.group(1) == null ? "" : " ").append(kept.group());
        }
        return shown.toString();
    }
}
