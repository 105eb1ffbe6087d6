// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

/** What a {@link ConsoleProbe} measures, in this order. */
enum Figure {
    INDEX("building the index, ms", 0, 1),
    OVERVIEW("overview, us", 6, 7),
    GROUPS("groups, us", 6, 7),
    PAGE("first page, us", 6, 7),
    CHECKED_PAGE("first page with a check of the queue, ms", 50, 50),
    SEARCH("body search, ms", 1, 3),
    SEARCH_ALL("search of all queues, ms", 1, 3),
    FIRST_ANSWER("first answer of a search of the deep input queue, ms", 1, 3),
    TRIPS_ALONE("a port's round trips without a search, per message", 1, 3),
    TRIPS_BESIDE_SEARCH("a port's round trips beside that search, per message", 1, 3),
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
