// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import java.util.BitSet;
import java.util.regex.Pattern;

/** Finds one kind of confidential text. */
@FunctionalInterface
interface Mask {
    Mask EVERYTHING = (text, hidden) -> hidden.set(0, text.length());

    /** Sets the bit of each character to hide. */
    void find(String text, BitSet hidden);

    /** Hides each whole match. */
    static Mask pattern(Pattern pattern) {
        return (text, hidden) -> pattern.matcher(text).results()
                .forEach(match -> hidden.set(match.start(), match.end()));
    }

    static Mask emailAddresses() {
        // Read as EBCDIC, ORDER|SKU has @ and a dot between accented letters. No domain consists of those alone.
        return pattern(Pattern.compile("(?<![\\p{L}\\d._%+-])[\\p{L}\\d._%+-]++@(?![\u00c0-\u00ff.-]++(?![\\p{L}\\d]))"
                + "[\\p{L}\\d-]++(?:\\.[\\p{L}\\d-]++)++"));
    }
}
