// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.privacy;

import java.util.BitSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds one kind of confidential text. */
@FunctionalInterface
interface Mask {
    Mask EVERYTHING = (text, hidden) -> hidden.set(0, text.length());

    /** Sets the bit of each character to hide. */
    void find(String text, BitSet hidden);

    /** Hides what the expression's groups match or, if it has none, the whole match. */
    static Mask pattern(Pattern pattern) {
        return (text, hidden) -> {
            Matcher match = pattern.matcher(text);
            while (match.find()) {
                for (int group = Math.min(1, match.groupCount()); group <= match.groupCount(); group++) {
                    if (match.start(group) >= 0) {
                        hidden.set(match.start(group), match.end(group));
                    }
                }
            }
        };
    }

    /**
     * Hides the simple value of a JSON member, an XML element or attribute, or name=value. Documents are not parsed,
     * because exceptions quote fragments of them and poison messages are often malformed.
     */
    static Mask field(String name) {
        String quoted = Pattern.quote(name);
        String element = "<(?:[\\w.-]++:)?" + quoted + "(?:\\s[^<>]*+(?<!/))?>(?:\\s*+<!\\[CDATA\\[)?([^<]*+)";
        String member = "(?<![\\w</-])" + quoted + "(?:\\\\?[\"'])?\\s*+[:=]\\s*+"
                + "(?:\"((?:[^\"\\\\]++|\\\\.?)*+)|\\\\\"([^\"]*+)|'([^']*+)|\\[([^\\]]*+)|([^\\s,;&})\\]<]++))";
        return pattern(Pattern.compile(element + "|" + member, Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE));
    }

    static Mask emailAddresses() {
        return pattern(
                Pattern.compile("(?<![\\p{L}\\d._%+-])[\\p{L}\\d._%+-]++@[\\p{L}\\d-]++(?:\\.[\\p{L}\\d-]++)++"));
    }
}
