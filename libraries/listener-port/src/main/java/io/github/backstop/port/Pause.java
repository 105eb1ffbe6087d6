// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port;

import io.github.backstop.port.internal.poison.MessageKey;
import io.github.backstop.port.internal.poison.Suspect;
import io.github.backstop.port.policy.FailedDelivery;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/** From the failure that closed a port's consumer until the port resumes or stops. Guarded by the port's lock. */
final class Pause {

    private static final int MAX_FAILED = 10_000;

    final Instant since;
    final FailedDelivery first;
    final Suspect suspect;
    /** The messages that have failed in it, or just before it. */
    final Map<MessageKey, Suspect> failed = new LinkedHashMap<>();
    FailedDelivery last;
    String problem = ""; // why the last attempt could not connect
    int attempt; // 0 while the outage is only suspected
    Instant nextAttempt; // null while an attempt runs
    long progressMillis; // when that attempt last did something
    long slowestMillis; // of the deliveries that have ended in it, or just before it

    Pause(Instant since, FailedDelivery first, Suspect suspect, long slowestMillis) {
        this.since = since;
        this.first = first;
        this.suspect = suspect;
        this.slowestMillis = slowestMillis;
        last = first;
    }

    void add(Suspect message) {
        if (failed.size() < MAX_FAILED) {
            failed.put(message.message(), message);
        }
    }
}
