// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.html;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A piece of one of Backstop's sentences and the time that follows it, which the browser shows in the reader's zone.
 *
 * @param time ISO-8601; empty after the last piece
 */
public record SentencePart(String text, String time) {

    private static final Pattern TIME = Pattern.compile(
            "(?<=\\b(?:at|by|since|until) )\\d{4}-\\d\\d-\\d\\d(?:T[\\d:.]{5,18}Z| [\\d:]{5,8} UTC)");
    private static final Pattern CAUSE = Pattern.compile("[Cc]ause: |cause was: |(?:Exception|Error): ");

    /** An exception's text stays as the application wrote it. */
    public static List<SentencePart> of(String sentence) {
        List<SentencePart> parts = new ArrayList<>();
        int end = 0;
        for (MatchResult time : TIME.matcher(CAUSE.split(sentence, 2)[0]).results().toList()) {
            parts.add(new SentencePart(sentence.substring(end, time.start()),
                    time.group().replace(" UTC", "Z").replace(' ', 'T')));
            end = time.end();
        }
        parts.add(new SentencePart(sentence.substring(end), ""));
        return parts;
    }
}
