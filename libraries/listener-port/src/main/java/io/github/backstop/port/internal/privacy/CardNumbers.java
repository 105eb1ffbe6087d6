// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.privacy;

import java.util.BitSet;

/**
 * Finds 13 to 19 digits with a correct Luhn check digit, which single spaces or hyphens may group. Other numbers may
 * stand beside them, such as an expiry date.
 */
final class CardNumbers implements Mask {
    private static final int SHORTEST = 13;
    private static final int LONGEST = 19;

    @Override
    public void find(String text, BitSet hidden) {
        for (int start = 0; start < text.length(); start++) {
            if (isDigit(text, start) && !isDigit(text, start - 1)) {
                findAt(text, start, hidden);
            }
        }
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
