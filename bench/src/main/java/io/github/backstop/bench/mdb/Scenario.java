// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.mdb.app.Meter;
import io.github.backstop.bench.mdb.app.MeteredBean;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Recorder;
import io.github.backstop.qmgr.record.Verb;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One load on one receiver. One message in a hundred is poison, and every second {@code KEEP_FAILING}. */
record Scenario(Receiver receiver, int roundTripMillis, MeteredBean.Action action, boolean journal) {

    private static final byte[] BODY = new byte[1024];
    private static final int POISON_EVERY = 100;
    private static final int COMMIT_EVERY = 500;

    Scenario(Receiver receiver, int roundTripMillis) {
        this(receiver, roundTripMillis, MeteredBean.Action.NOTHING, true);
    }

    Scenario with(MeteredBean.Action other) {
        return new Scenario(receiver, roundTripMillis, other, journal);
    }

    Scenario withoutJournal() {
        return new Scenario(receiver, roundTripMillis, action, false);
    }

    /** Fills the queue, lets the receiver empty it, and returns good messages per second. */
    double drain(Testbed bed, int messages) throws Exception {
        int poison = (int) IntStream.range(0, messages).filter(i -> actionOf(i).isPoison()).count();
        boolean replying = action.name().startsWith("REPLY") && receiver.kind() != Receiver.Kind.ACTIVEMQ;
        int left = bed.depth(receiver.queue()) + (action == MeteredBean.Action.ROLL_BACK ? messages : 0);
        int backedOut = bed.depth("BACKOUT") + poison;
        int replies = bed.depth("REPLIES") + (replying ? messages : 0);
        int failing = action == MeteredBean.Action.KEEP_FAILING ? messages / 2 : 0;
        prepare(bed, messages - poison - failing);
        send(bed, messages, 0);
        bed.server.ask("release");
        double rate = Double.parseDouble(bed.server.ask("rate"));
        Testbed.await("the last commit of " + this, () -> hasDepth(bed, left + failing)
                && bed.depth("BACKOUT") == backedOut && bed.depth("REPLIES") == replies);
        return rate;
    }

    /** Messages that are being retried are missing from the depth. */
    private boolean hasDepth(Testbed bed, int depth) {
        return Math.abs(bed.depth(receiver.queue()) - depth) <= (receiver.retries() && depth > 0 ? receiver.sessions()
                : 0);
    }

    /** As {@link #drain}, but returns the receiver's calls to the queue manager per message. */
    double countCalls(Testbed bed, int messages) throws Exception {
        Recorder recorder = bed.queueManager.recorder().start();
        drain(bed, messages);
        List<RecordedCall> calls = recorder.stop().calls();
        int sender = calls.stream().filter(call -> call.verb() == Verb.MQPUT1 && call.object().equals(receiver.queue()))
                .findFirst().orElseThrow().connection();
        return calls.stream().filter(call -> call.verb() != Verb.DELIVER) // it answers a REQUEST
                .filter(call -> call.verb() != Verb.MQGET || call.object().equals(receiver.queue()))
                .filter(call -> call.connection() != sender).count() / (double) messages;
    }

    /** Sends at a fixed rate, and returns the milliseconds from each scheduled put to the bean. */
    List<Double> latencies(Testbed bed, int messages, int perSecond) throws Exception {
        prepare(bed, messages);
        bed.server.ask("release");
        send(bed, messages, TimeUnit.SECONDS.toMicros(1) / perSecond);
        bed.server.ask("rate");
        return Stream.of(bed.server.ask("latencies").split(",")).map(micros -> Long.parseLong(micros) / 1e3).toList();
    }

    private void prepare(Testbed bed, int messages) throws IOException, InterruptedException {
        bed.roundTrip(roundTripMillis);
        bed.server.ask("journal", "enabled", journal);
        bed.server.ask("expect", "messages", messages);
    }

    private void send(Testbed bed, int messages, long gapMicros) throws JMSException {
        try (Session session = bed.sender(receiver).createSession(true, Session.SESSION_TRANSACTED)) {
            Queue queue = session.createQueue(receiver.queue());
            MessageProducer producer = session.createProducer(null);
            long start = Meter.micros() + gapMicros;
            for (int i = 0; i < messages; i++) {
                long due = start + i * gapMicros;
                BytesMessage message = session.createBytesMessage();
                message.writeBytes(BODY);
                message.setIntProperty("number", i);
                message.setLongProperty("sent", due);
                message.setStringProperty("action", actionOf(i).name());
                message.setStringProperty("factory", replyFactory());
                LatencyProxy.sleepUntil(System.nanoTime() + TimeUnit.MICROSECONDS.toNanos(due - Meter.micros()));
                producer.send(queue, message);
                if (gapMicros > 0 || (i + 1) % COMMIT_EVERY == 0) {
                    session.commit();
                }
            }
            session.commit();
        }
    }

    private String replyFactory() {
        return receiver.kind() == Receiver.Kind.ACTIVEMQ ? "jms/activemq" : "jms/replies";
    }

    private MeteredBean.Action actionOf(int number) {
        return (action.isPoison() && number % POISON_EVERY != POISON_EVERY / 2)
                || (action == MeteredBean.Action.KEEP_FAILING && number % 2 == 1)
                ? MeteredBean.Action.NOTHING : action;
    }

    @Override
    public String toString() {
        return receiver.queue() + " " + roundTripMillis + " ms " + action + (journal ? "" : " no journal");
    }
}
