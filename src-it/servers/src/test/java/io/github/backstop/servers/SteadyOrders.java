// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Sends numbered messages to queues for as long as it is open, and holds the database to them. */
final class SteadyOrders implements AutoCloseable {
    private final Installation shop;
    private final List<String> queues = new CopyOnWriteArrayList<>();
    private final List<String> sent = new ArrayList<>();
    private final ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();
    private final ScheduledFuture<?> sending;

    SteadyOrders(Installation shop) {
        this.shop = shop;
        sending = sender.scheduleWithFixedDelay(this::sendToEach, 0, 1, TimeUnit.SECONDS);
    }

    void add(String queue) {
        queues.add(queue);
    }

    /** Returns what has been sent so far. */
    private synchronized List<String> sendToEach() {
        for (String queue : queues) {
            List<String> bodies = List.of(queue + " " + sent.size(), queue + " " + (sent.size() + 1));
            shop.queues().send(queue, bodies);
            sent.addAll(bodies);
        }
        return List.copyOf(sent);
    }

    /** Waits until each message so far, and a new one for each queue, has its one row. */
    void assertNoneLostOrDoubled() {
        assertThat(sending.isDone()).as("the sender has failed").isFalse();
        List<String> due = sendToEach();
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> assertThat(shop.database()
                .query("select body from invoice union all select body from ledger")).containsAll(due)
                .doesNotHaveDuplicates());
        queues.forEach(queue -> assertThat(shop.queues().depth(queue + ".BOQ")).as(queue + ".BOQ").isZero());
    }

    /** Returns the {@code build} or the {@code driver} with which the queue's next message is stored. */
    String next(String column, String queue) throws SQLException {
        String body = sendToEach().stream().filter(one -> one.startsWith(queue)).reduce((first, second) -> second)
                .orElseThrow();
        assertNoneLostOrDoubled();
        return shop.database().query("select " + column + " from ledger where body = ?", body).get(0);
    }

    @Override
    public void close() {
        sender.shutdown();
        await().until(sender::isTerminated);
    }
}
