// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

/** What a {@link ConsoleProbe} measures, in this order. */
enum Figure {
    INDEX("building the index, ms", 0, 1),
    OVERVIEW("overview, us", 6, 7),
    GROUPS("groups, us", 6, 7),
    PAGE("first page, us", 6, 7),
    CHECKED_PAGE("first page with a check of the queue, ms", 50, 50),
    SEARCH("body search, ms", 1, 1),
    HEAP("heap after a collection, MB", 0, 1),
    RESEND("resending up to 3,000, ms", 0, 1);

    static final int RESENT = 3000;

    final String title;
    final int warmUps;
    final int rounds;

    Figure(String title, int warmUps, int rounds) {
        this.title = title;
        this.warmUps = warmUps;
        this.rounds = rounds;
    }
}
