// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds 13 to 19 digits with a correct Luhn check digit, which single spaces or hyphens may group. Other numbers may
 * stand beside them, such as an expiry date. In a fixed-width record, nothing separates those from the card number.
 * Other separators count only between the groups that cards show, because dots also join the parts of most numbers.
 */
final class CardNumbers implements Mask {
    private static final int SHORTEST = 13;
    private static final int LONGEST = 19;
    private static final int LAST_GROUP = 4;
    private static final String SEPARATOR = "[\\h\\p{Pd}./_]{1,3}";
    /** Most long numbers contain some run with a correct check digit, so only the shapes that cards have count. */
    private static final List<Pattern> SHAPES = Stream.of("[1-9]\\d{15}", "3[47]\\d{13}", "3[0689]\\d{12}",
            "[56]\\d{16}", "[56]\\d{17}", "[3-6]\\d{18}", "[3-6]\\d{3}(?: \\d{4}){3} \\d{3}",
            "[1-9]\\d{3}(?: \\d{4}){3}", "3\\d{3} \\d{6} \\d{4}", "3\\d{3} \\d{6} \\d{5}")
            .map(shape -> Pattern.compile(shape.replace(" ", SEPARATOR))).toList();

    @Override
    public void find(String text, BitSet hidden) {
        findInAscii(text, hidden);
        Escaping.DIGIT.find(List.of(CardNumbers::findInAscii), text, hidden);
    }

    private static void findInAscii(String text, BitSet hidden) {
        List<Matcher> shapes = SHAPES.stream().map(shape -> shape.matcher(text)).toList();
        for (int start = 0; start < text.length(); start++) {
            if (isDigit(text, start)) {
                if (!isDigit(text, start - 1)) {
                    findAt(text, start, hidden);
                }
                start = findAmongDigits(text, start, shapes, hidden);
            }
        }
    }

    /** Hides the adjoining digits too, because any of them may belong to the card. Returns the last place examined. */
    private static int findAmongDigits(String text, int start, List<Matcher> shapes, BitSet hidden) {
        for (Matcher shape : shapes) {
            if (shape.region(start, text.length()).lookingAt() && hasCheckDigit(text, start, shape.end() - 1)) {
                int from = start;
                int to = shape.end();
                while (isDigit(text, from - 1)) {
                    from--;
                }
                while (isDigit(text, to)) {
                    to++;
                }
                hidden.set(from, to);
                int last = start;
                while (isDigit(text, last + 1)) {
                    last++;
                }
                return Math.max(start, last - LAST_GROUP); // another card may begin with the run's last digits
            }
        }
        return start;
    }

    private static void findAt(String text, int start, BitSet hidden) {
        int digits = 0;
        for (int at = start; isDigit(text, at) && digits < LONGEST; at++) {
            digits++;
            if (!isDigit(text, at + 1)) {
                if (digits >= SHORTEST && hasCheckDigit(text, start, at)) {
                    hidden.set(start, at + 1);
                }
                at += text.startsWith(" ", at + 1) || text.startsWith("-", at + 1) ? 1 : 0;
            }
        }
    }

    private static boolean hasCheckDigit(String text, int first, int last) {
        int sum = 0;
        boolean doubled = false;
        for (int at = last; at >= first; at--) {
            if (isDigit(text, at)) {
                int value = (text.charAt(at) - '0') * (doubled ? 2 : 1);
                sum += value / 10 + value % 10;
                doubled = !doubled;
            }
        }
        return sum > 0 && sum % 10 == 0;
    }

    private static boolean isDigit(String text, int at) {
        return at >= 0 && at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9';
    }
}
