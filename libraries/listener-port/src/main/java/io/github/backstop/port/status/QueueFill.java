// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import java.util.Locale;

/**
 * How full an input queue is. Between the two marks, an alert neither begins nor ends.
 *
 * @param capacity its MAXDEPTH; negative if that is unknown
 */
public record QueueFill(long depth, long capacity) {

    public static final String DANGER =
            "when it is full, senders get reason 2053, publishers get 2502, or good messages are dead-lettered";
    public static final String REMEDY = "raise its MAXDEPTH, or remove what holds up its messages";

    private static final int HIGH_PERCENT = 80;
    private static final int LOW_PERCENT = 70;

    public boolean isHigh() {
        return capacity >= 0 && 100 * depth >= HIGH_PERCENT * capacity;
    }

    public boolean isLow() {
        return 100 * depth < LOW_PERCENT * capacity;
    }

    /** Returns the words that follow the queue's name. */
    public String text() {
        return String.format(Locale.ENGLISH, "holds %,d of %,d messages", depth, capacity);
    }
}
