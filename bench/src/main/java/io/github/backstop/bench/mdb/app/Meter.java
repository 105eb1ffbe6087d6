// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb.app;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Times one batch of numbered messages. Consumers wait here until the whole batch is on its queue. */
public final class Meter {

    private static volatile Meter current;

    private final CountDownLatch released = new CountDownLatch(1);
    private final CountDownLatch missing;
    // guarded by this
    private final BitSet seen = new BitSet();
    private final long[] arrivals;
    private final long[] latencies;
    private int count;
    private Exception failure;

    private Meter(int messages) {
        missing = new CountDownLatch(messages);
        arrivals = new long[messages];
        latencies = new long[messages];
    }

    static void expect(int messages) {
        current = new Meter(messages);
    }

    static Meter current() {
        return current;
    }

    /** Returns a time that two processes can compare. */
    public static long micros() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }

    void release() {
        released.countDown();
    }

    void count(Message message) throws JMSException, InterruptedException {
        released.await();
        int number = message.getIntProperty("number");
        long latency = micros() - message.getLongProperty("sent");
        synchronized (this) {
            if (seen.get(number) || count == arrivals.length) {
                fail(new IllegalStateException("message " + number + " arrived twice"));
                return;
            }
            seen.set(number);
            latencies[count] = latency;
            arrivals[count++] = System.nanoTime();
        }
        missing.countDown();
    }

    synchronized void fail(Exception cause) {
        failure = cause;
        while (missing.getCount() > 0) {
            missing.countDown();
        }
    }

    /** Returns messages per second, without the first and the last tenth of the batch. */
    double awaitRate() throws InterruptedException {
        boolean complete = missing.await(5, TimeUnit.MINUTES);
        synchronized (this) {
            if (!complete || failure != null) {
                throw new IllegalStateException(count + " of " + arrivals.length + " arrived; " + failure, failure);
            }
            int first = count / 10;
            int last = count - 1 - first;
            return (last - first) * 1e9 / (arrivals[last] - arrivals[first]);
        }
    }

    synchronized String latencies() {
        return Arrays.stream(latencies).mapToObj(Long::toString).collect(Collectors.joining(","));
    }
}
