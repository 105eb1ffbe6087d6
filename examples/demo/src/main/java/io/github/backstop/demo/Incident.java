// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.demo;

import io.github.backstop.demo.beans.ShopDatabase;
import io.github.backstop.demo.queues.Queues;
import io.github.backstop.demo.queues.SampleMessage;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Leaves failed messages with three causes for the console. One cause is over, so resending its messages works. */
final class Incident implements Story {

    static final String MQSC = """
            DEFINE QLOCAL(BOOKINGS) BOTHRESH(2) BOQNAME(BOOKINGS.BACKOUT)
            DEFINE QLOCAL(BOOKINGS.BACKOUT)
            DEFINE QLOCAL(CUSTOMS) BOTHRESH(2) BOQNAME(CUSTOMS.BACKOUT)
            DEFINE QLOCAL(CUSTOMS.BACKOUT)
            DEFINE QLOCAL(STOCK) BOTHRESH(2) BOQNAME(STOCK.BACKOUT)
            DEFINE QLOCAL(STOCK.BACKOUT) MAXDEPTH(5)
            DEFINE QLOCAL(BOOKINGS.TRASH)
            DEFINE QLOCAL(CUSTOMS.TRASH)
            DEFINE QLOCAL(STOCK.TRASH)
            """;
    static final List<String> SUGGESTIONS = List.of(
            "Resend the messages that failed in ShopDatabase.save. The database is back, so they succeed.",
            "Resend another cause, and see its messages fail again.",
            "Delete some messages, and undo that on the job's page.",
            "Search for ORD-1042, then read its JSON and its stack trace.",
            "Open a booking with the currency EURO, and correct it with Edit and resend.",
            "Open a message of LP.STOCK and choose the EBCDIC code page 37.",
            "Move the poison message that stopped LP.ORDERS, then start the port.");

    @Override
    public String title() {
        return "An incident to explore in the console (BOTHRESH 2, maximumRetries 5)";
    }

    @Override
    public String expectation() {
        return "three ports keep running while 42 messages fail for three causes; 4 of them are dead-lettered "
                + "because a backout queue is full";
    }

    @Override
    public void play(Stage stage) {
        Queues queues = stage.queues();
        int deadLetters = queues.depth("DEAD.LETTERS");
        stage.tell("web shop", "sends 30 JSON orders; 6 have an unknown currency");
        send(queues, "BOOKINGS", 1000, 30, order -> ShopMessages.booking(order, order % 5 == 0 ? "EURO" : "EUR"));
        stage.tell("carrier", "sends 18 XML declarations; 9 have the wrong date format");
        send(queues, "CUSTOMS", 900, 18,
                order -> ShopMessages.declaration(order, order % 2 == 0 ? "14.03.2025" : "2025-03-14"));
        stage.tell("database", "goes down while 18 orders and 9 binary stock records arrive");
        System.setProperty(ShopDatabase.DOWN, "true");
        try {
            send(queues, "BOOKINGS", 1030, 18, order -> ShopMessages.booking(order, "EUR"));
            send(queues, "STOCK", 4400, 9, ShopMessages::stock);
        } finally {
            System.clearProperty(ShopDatabase.DOWN);
        }
        stage.tell("database", "is back");
        stage.compare("on BOOKINGS.BACKOUT", 24, () -> queues.depth("BOOKINGS.BACKOUT"));
        stage.compare("on CUSTOMS.BACKOUT", 9, () -> queues.depth("CUSTOMS.BACKOUT"));
        stage.compare("on STOCK.BACKOUT", 5, () -> queues.depth("STOCK.BACKOUT"));
        stage.compare("new dead letters", 4, () -> queues.depth("DEAD.LETTERS") - deadLetters);
    }

    private static void send(Queues queues, String queue, int first, int count, IntFunction<SampleMessage> message) {
        queues.sendSamples(queue, IntStream.range(first, first + count).mapToObj(message).toList());
        Stage.await(() -> queues.depth(queue) == 0);
    }
}
