// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import java.util.regex.Pattern;

/**
 * Recognises an expression whose unnamed groups can only be there to mark what to hide, as in {@code pin=(\d+)}. None
 * is needed for a choice, a repetition or a back reference, and together they leave little that varies.
 */
final class PlainGroups {
    /** Enough for the last digits of a card, or the check digits of an IBAN. */
    private static final int MOST_SHOWN = 4;
    private static final Pattern FLAGS = Pattern.compile("^\\(\\?[a-z]+\\)");
    private static final Pattern SEPARATOR = Pattern.compile("(?:\\\\[sb\\W]|\\[[ :=\"']+]|[ \"'])[*+?]?");
    private static final Pattern VARYING = Pattern.compile("\\\\[dDwWS]|\\[[^\\[\\]]*]");
    private static final Pattern GROUP = Pattern.compile("\\((?!\\?)[^()|.]*+\\.[^()|]*+\\)(?![*+?{])");
    private static final Pattern CHOICE_OF_WORDS = Pattern.compile("\\(\\?:[\\w |-]*\\)\\??");
    private static final Pattern COUNTED = Pattern.compile("\\.\\{(\\d)}");
    private static final Pattern FIXED_LENGTH = Pattern.compile("[^()\\[\\]|*+?{\\\\]*");

    private PlainGroups() {
    }

    /** Returns false for any construct that it does not know. */
    static boolean markWhatToHide(String expression) {
        String text = SEPARATOR.matcher(FLAGS.matcher(expression).replaceFirst("")).replaceAll(" ");
        text = CHOICE_OF_WORDS.matcher(text).replaceAll(" ");
        String outside = GROUP.matcher(VARYING.matcher(text).replaceAll(".")).replaceAll(" ");
        String shown = COUNTED.matcher(outside).replaceAll(count -> ".".repeat(Integer.parseInt(count.group(1))));
        return FIXED_LENGTH.matcher(shown).matches() && shown.chars().filter(one -> one == '.').count() <= MOST_SHOWN;
    }
}
