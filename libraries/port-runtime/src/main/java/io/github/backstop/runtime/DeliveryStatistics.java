// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.failure.FailureCause;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;

/** How long a port's deliveries take, and why they fail. Thread safe; a good delivery takes no lock here. */
public final class DeliveryStatistics {
    /** Each class becomes a metric series, so their number is limited. */
    private static final int MAX_CLASSES = 20;
    private static final String NONE = "none";
    private static final String OTHER = "other";
    private static final long[] BOUNDS_MILLIS = {1, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 5000, 10_000, 30_000,
        60_000, 300_000};
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final AtomicLongArray buckets = new AtomicLongArray(BOUNDS_MILLIS.length + 1);
    private final LongAdder micros = new LongAdder();
    // guarded by this
    private final Map<String, Long> failures = new TreeMap<>(Map.of(NONE, 0L, OTHER, 0L));

    public void took(long nanos) {
        int bucket = 0;
        while (bucket < BOUNDS_MILLIS.length && nanos > BOUNDS_MILLIS[bucket] * NANOS_PER_MILLI) {
            bucket++;
        }
        buckets.incrementAndGet(bucket);
        micros.add(nanos / 1000);
    }

    public synchronized void failed(FailureCause cause) {
        String name = cause.isKnown() ? cause.exceptionClass() : NONE;
        failures.merge(failures.containsKey(name) || failures.size() < MAX_CLASSES + 2 ? name : OTHER, 1L, Long::sum);
    }

    public synchronized Map<String, Long> failures() {
        return Map.copyOf(failures);
    }

    /** Returns how many deliveries took at most so many seconds, from {@code 0.001} to {@code +Inf}. */
    public Map<String, Long> histogram() {
        Map<String, Long> histogram = new LinkedHashMap<>();
        long count = 0;
        for (int i = 0; i < buckets.length(); i++) {
            count += buckets.get(i);
            histogram.put(i < BOUNDS_MILLIS.length ? Double.toString(BOUNDS_MILLIS[i] / 1000.0) : "+Inf", count);
        }
        return Collections.unmodifiableMap(histogram);
    }

    public long totalMicros() {
        return micros.sum();
    }
}
