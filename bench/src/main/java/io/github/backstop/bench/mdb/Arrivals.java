// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.mdb.app.Meter;
import io.github.backstop.bench.mdb.app.MeteredBean;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Messages that come at random times, of which some always fail. Every receiver gets the same sequence.
 *
 * @param failOnceShare of messages whose first delivery fails, after the usual work
 * @param badBatch      how many messages that always fail are committed together, ahead of the others
 */
record Arrivals(int perSecond, long workMillis, double failingShare, long failureMillis, double failOnceShare,
        int badBatch) {

    Arrivals(int perSecond, long workMillis, double failingShare, long failureMillis) {
        this(perSecond, workMillis, failingShare, failureMillis, 0, 0);
    }

    /**
     * @param waitMillis     within which the given share of healthy messages reached the bean, or were still waiting
     * @param retriedSeconds the longest time from a moved message's first delivery to its last
     * @param deliveries     the mean for a moved message
     */
    record Result(int healthy, long delivered, double waitMillis, int failing, int moved, double retriedSeconds,
            double deliveries) { }

    private record Sent(int number, long dueMicros, boolean fails) { }

    Result run(Testbed bed, Receiver receiver, int seconds, int percent) throws Exception {
        bed.sender(receiver).start(); // ActiveMQ's browser needs it
        try (Session session = bed.sender(receiver).createSession(true, Session.SESSION_TRANSACTED)) {
            List<Sent> sent = send(session, receiver.queue(), seconds);
            long end = Meter.micros();
            List<Integer> moved = moved(session, receiver);
            if (moved.stream().anyMatch(number -> !sent.get(number).fails())) {
                throw new IllegalStateException(receiver.queue() + " has moved a healthy message");
            }
            Map<Integer, LongSummaryStatistics> starts = Stream.of(
                    bed.server.ask("deliveries", "queue", receiver.queue()).split(",")).map(one -> one.split(":"))
                    .collect(Collectors.groupingBy(one -> Integer.valueOf(one[0]),
                            Collectors.summarizingLong(one -> Long.parseLong(one[1]))));
            List<Sent> healthy = sent.stream().filter(one -> !one.fails()).toList();
            long[] waits = healthy.stream().mapToLong(one -> (starts.containsKey(one.number())
                    ? starts.get(one.number()).getMin() : end) - one.dueMicros()).sorted().toArray();
            return new Result(healthy.size(), healthy.stream().map(Sent::number).filter(starts::containsKey).count(),
                    waits[Math.min(waits.length - 1, percent * waits.length / 100)] / 1e3,
                    sent.size() - healthy.size(), moved.size(),
                    moved.stream().map(starts::get).mapToLong(one -> one.getMax() - one.getMin()).max().orElse(0) / 1e6,
                    moved.stream().mapToLong(number -> starts.get(number).getCount()).average().orElse(0));
        }
    }

    private List<Sent> send(Session session, String queue, int seconds) throws JMSException {
        MessageProducer producer = session.createProducer(session.createQueue(queue));
        Random random = new Random(1);
        List<Sent> sent = new ArrayList<>();
        for (int number = 0; number < badBatch; number++) {
            producer.send(message(session, queue, number, true));
            sent.add(new Sent(number, 0, true));
        }
        session.commit();
        long due = Meter.micros();
        for (int number = badBatch; number < badBatch + seconds * perSecond; number++) {
            due += Math.round(-1e6 * Math.log(1 - random.nextDouble()) / perSecond);
            double draw = random.nextDouble();
            boolean fails = draw < failingShare;
            Message message = message(session, queue, number, fails);
            message.setBooleanProperty("failsOnce", draw >= 1 - failOnceShare);
            LatencyProxy.sleepUntil(System.nanoTime() + TimeUnit.MICROSECONDS.toNanos(due - Meter.micros()));
            producer.send(message);
            session.commit();
            sent.add(new Sent(number, due, fails));
        }
        return sent;
    }

    private Message message(Session session, String queue, int number, boolean fails) throws JMSException {
        Message message = session.createMessage();
        message.setStringProperty("action", MeteredBean.Action.WORK.name());
        message.setStringProperty("queue", queue);
        message.setIntProperty("number", number);
        message.setBooleanProperty("fails", fails);
        message.setLongProperty("millis", fails ? failureMillis : workMillis);
        return message;
    }

    private static List<Integer> moved(Session session, Receiver receiver) throws JMSException {
        String place = receiver.kind() == Receiver.Kind.ACTIVEMQ ? "DLQ." + receiver.queue() : "BACKOUT";
        Enumeration<?> messages = session.createBrowser(session.createQueue(place),
                "queue = '" + receiver.queue() + "'").getEnumeration();
        List<Integer> numbers = new ArrayList<>();
        while (messages.hasMoreElements()) {
            numbers.add(((Message) messages.nextElement()).getIntProperty("number"));
        }
        return numbers;
    }
}
