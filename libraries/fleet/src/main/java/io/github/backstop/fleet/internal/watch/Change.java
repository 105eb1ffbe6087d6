// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.internal.watch;

/** How a trouble differs from what was last reported of it. */
enum Change {
    NONE, BEGAN, GREW, SHRANK, ENDED;

    // Steady poison must not hide an outage, and its ups and downs are no news.
    private static final int SEVERALFOLD = 4;
    private static final int FEWEST_FOR_GROWTH = 5;

    /** @param reported null if it is not reported */
    static Change of(Trouble trouble, AlertRows.Alert reported) {
        if (reported == null) {
            return trouble.present() ? BEGAN : NONE;
        } else if (!trouble.present()) {
            return ENDED;
        } else if (trouble.key().kind() == Trouble.Kind.FILLING) {
            return NONE;
        }
        long now = trouble.messages();
        long before = reported.messages();
        if (trouble.key().kind() == Trouble.Kind.FAILING) {
            return now >= Math.max(FEWEST_FOR_GROWTH, SEVERALFOLD * before) ? GREW : 2 * now <= before ? SHRANK : NONE;
        }
        return now > before && reported.mayRepeat() ? GREW : now < before ? SHRANK : NONE;
    }
}
