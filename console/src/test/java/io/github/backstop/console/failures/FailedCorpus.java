// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.testing.corpus.Body;
import io.github.backstop.testing.corpus.Corpus;
import io.github.backstop.testing.corpus.Order;
import io.github.backstop.testing.corpus.Orders;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The corpus after each order has failed. REFUNDS and RETURNS have ports, and share their backout queue with LEDGER,
 * which has none. The backout queue of ORDERS refuses, so its orders are dead letters.
 */
final class FailedCorpus {
    static final List<String> WITH_PORT = List.of("REFUNDS", "RETURNS", "ORDERS");

    final Corpus corpus;
    private final Incident incident;
    private final Map<String, Order> byRow = new HashMap<>();
    private final Map<Order, byte[]> backedOut = new HashMap<>();

    FailedCorpus(Incident incident, long seed, int count) throws Exception {
        this.incident = incident;
        corpus = Corpus.of(seed, count, "REFUNDS", "RETURNS", "LEDGER", "ORDERS");
        incident.queueManager.mqsc("""
                DEFINE QLOCAL(LEDGER) BOTHRESH(1) BOQNAME(SHARED)
                ALTER QLOCAL(BOQ) PUT(DISABLED)
                """);
        Orders.put(incident.sender.connection(), "SHARED", corpus.of("LEDGER"));
        List<Order> read = new CopyOnWriteArrayList<>();
        for (String queue : WITH_PORT) {
            Orders.put(incident.sender.connection(), queue, corpus.of(queue));
            incident.activate(queue, queue, spec -> spec.setMaximumRetries("-1"), (message, transaction) -> {
                Order order = corpus.withDocument(Body.read(message));
                String group = Objects.toString(message.getStringProperty("JMSXGroupID"), "");
                if (message.getBooleanProperty("urgent") == order.urgent() && group.equals(order.group())) {
                    read.add(order);
                }
                throw new IllegalStateException(order.exceptionText());
            });
        }
        incident.awaitDepth("DLQ", corpus.of("ORDERS").size());
        incident.awaitDepth("SHARED", corpus.orders().size() - corpus.of("ORDERS").size());
        assertThat(read).as("what the beans read").containsExactlyInAnyOrderElementsOf(
                corpus.orders().stream().filter(FailedCorpus::hasFailure).toList());
        for (String queue : WITH_PORT) {
            Ports.awaitState("LP." + queue, "STARTED").stop();
            await().until(() -> incident.queueManager.queue(queue).openInputCount() == 0);
        }
        List.of("SHARED", "DLQ").forEach(queue -> data(queue).forEach(data ->
                backedOut.put(corpus.withBody(data), data)));
    }

    static boolean hasFailure(Order order) {
        return WITH_PORT.contains(order.owner());
    }

    /** Without a port or an MQRFH2, nothing says where it came from. */
    static boolean hasOrigin(Order order) {
        return hasFailure(order) || order.form().hasProperties();
    }

    static boolean isDeadLetter(Order order) {
        return order.owner().equals("ORDERS");
    }

    static String place(Order order) {
        return isDeadLetter(order) ? "DLQ" : "SHARED";
    }

    /** Tells the row's order by its whole body. */
    Order orderOf(FailedMessage row) {
        return byRow.computeIfAbsent(row.id(), id -> {
            ByteArrayOutputStream body = new ByteArrayOutputStream();
            try {
                incident.contents.download(id, body, Incident.OPERATOR);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return corpus.withBody(body.toByteArray());
        });
    }

    /** Asks the queue manager itself, and expects each message to be as it was backed out, byte for byte. */
    List<Order> unchangedOn(String queue) {
        List<Order> found = new ArrayList<>();
        for (byte[] data : data(queue)) {
            Order order = corpus.withBody(data);
            assertThat(Arrays.mismatch(data, backedOut.get(order))).as("first wrong byte of order %d", order.number())
                    .isNegative();
            found.add(order);
        }
        return found;
    }

    /** As {@link #unchangedOn}, but the headers may differ. */
    List<Order> on(String queue) {
        return data(queue).stream().map(corpus::withBody).toList();
    }

    private List<byte[]> data(String queue) {
        return incident.queueManager.queue(queue).browse().stream().map(QueuedMessage::data).toList();
    }
}
