// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.watch;

import java.time.Duration;
import java.time.Instant;

/**
 * How many round trips pages may cost one watch. An adapter's watches divide one budget by their numbers of ports, so
 * none can starve another. A port's queues are read together, so the credit may fall below zero. Not thread safe.
 */
final class CallBudget {
    // Round trips a second. The console's index needs the rest of 1 for each port and 100 in all.
    private static final double FOR_EACH_PORT = 0.75;
    private static final double MOST = 85;
    /** With less, even a single port would show old figures. */
    private static final double LEAST = 10;
    /** What can be saved up or owed. The first read of many new ports must not freeze the pages for long. */
    private static final double RESERVE = 160;
    private static final double MILLIS_PER_SECOND = 1000;

    private double credit = RESERVE;
    private double regularRate;
    private Instant earnedUntil = Instant.EPOCH;

    void earn(int ownPorts, int allPorts, Instant now) {
        double share = (double) ownPorts / Math.max(1, Math.max(ownPorts, allPorts));
        double rate = Math.max(share * LEAST, share * Math.min(MOST, allPorts * FOR_EACH_PORT) - regularRate);
        credit = Math.min(share * RESERVE, credit + rate * seconds(Duration.between(earnedUntil, now).abs()));
        earnedUntil = now;
    }

    void spend(int calls) {
        credit = Math.max(-RESERVE, credit - calls);
    }

    /** Spreads the cost of a regular poll over its interval. Paid at once, it would freeze the pages for a while. */
    void spendEvery(Duration interval, int calls) {
        regularRate = calls / seconds(interval);
    }

    boolean hasCredit() {
        return credit > 0;
    }

    private static double seconds(Duration time) {
        return time.toMillis() / MILLIS_PER_SECOND;
    }
}
