// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retry;

import io.github.backstop.runtime.retry.RedeliveryTimes.Found;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Tells a batch of bad messages from an outage by looking behind it. MQ browses only forwards, so each attempt of a
 * pause continues towards the end of the queue from where the last one stopped. Thread safe.
 */
public final class BatchSearch {

    /** The browse time of one attempt. It is well below the timeout of an attempt. */
    private static final long BROWSE_MILLIS = 6_000;
    private static final int SHORTEST_READ = 100;
    /** Reads grow because each opens a connection, but only by this factor, in case the network slows down. */
    private static final int GROWTH = 5;
    /** How many messages are returned. The next attempt continues just ahead of them, at one that is not tried. */
    private static final int NEWEST = 30;

    private final LongSupplier millis;
    /** For each of the port's queues, the message at which the next attempt continues. */
    private final Map<String, Found> places = new ConcurrentHashMap<>();
    private volatile long foundMillis = Long.MIN_VALUE;

    BatchSearch(LongSupplier millis) {
        this.millis = millis;
    }

    /** Browses until the queue ends or the time is up, and returns the last messages read, the newest first. */
    <E extends Exception> List<Found> newest(String queue, Sample.Browser<E> browser) throws E {
        long deadline = millis.getAsLong() + BROWSE_MILLIS;
        int length = SHORTEST_READ;
        List<Found> read;
        do {
            long began = millis.getAsLong();
            read = read(queue, browser, length);
            long now = millis.getAsLong();
            long fits = length * (deadline - now) / Math.max(1, now - began);
            length = read.size() < length ? 0 : (int) Math.min((long) GROWTH * length, fits);
        } while (length >= SHORTEST_READ);
        List<Found> newest = new ArrayList<>(read.subList(Math.max(0, read.size() - NEWEST), read.size()));
        Collections.reverse(newest);
        return newest;
    }

    private <E extends Exception> List<Found> read(String queue, Sample.Browser<E> browser, int length) throws E {
        List<Found> read = browser.read(Optional.ofNullable(places.get(queue)), length);
        if (read.isEmpty() && places.remove(queue) != null) {
            return read(queue, browser, length); // the message that marked the place has gone
        } else if (read.size() > NEWEST) {
            places.put(queue, read.get(read.size() - NEWEST - 1));
        }
        return read;
    }

    void foundGoodMessage() {
        foundMillis = millis.getAsLong();
    }

    /** Returns whether a trial has found a good message behind failing ones within that time. */
    public boolean hasFoundWithin(Duration time) {
        return foundMillis > millis.getAsLong() - time.toMillis();
    }
}
