// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.jakarta.jms.MQDestination;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.console.failures.RoundTrip.Evidence;
import io.github.backstop.console.failures.RoundTrip.Form;
import io.github.backstop.console.failures.RoundTrip.Mover;
import io.github.backstop.console.failures.RoundTrip.Place;
import io.github.backstop.console.failures.RoundTrip.Reading;
import io.github.backstop.console.failures.RoundTrip.Route;
import io.github.backstop.console.failures.RoundTrip.Source;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import jakarta.resource.ResourceException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A message fails, is moved, listed and resent. Its own bean gets it once, as it was, and no other bean gets it. */
class RoundTripTest extends Incident {

    private static final String TOPIC = "RATES/eur";
    private static final String END_OF_TOPIC = HexFormat.of().formatHex("</mqps>".getBytes(StandardCharsets.UTF_8));

    /** @param replyStyle whether a reply would have an MQRFH2 */
    private record Seen(String id, String body, Map<String, Object> properties, int replyStyle, boolean hasCause) {

        static Seen of(Message message) throws JMSException {
            Map<String, Object> properties = new TreeMap<>();
            for (Enumeration<?> names = message.getPropertyNames(); names.hasMoreElements();) {
                String name = names.nextElement().toString();
                if (!name.startsWith("JMS") && !name.startsWith("backstop_")) {
                    properties.put(name, message.getObjectProperty(name));
                }
            }
            return new Seen(message.getJMSMessageID(), message instanceof TextMessage text ? text.getText()
                    : HexFormat.of().formatHex(message.getBody(byte[].class)), properties,
                    ((MQDestination) message.getJMSReplyTo()).getTargetClient(),
                    message.propertyExists("backstop_exception"));
        }
    }

    private record Bean(String port, ListenerPortMXBean control, List<Seen> failed, List<Seen> committed) { }

    static Stream<RoundTrip> hardestCells() {
        return Stream.of(
                "DURABLE          SHARED      JMS        USUAL       DEFAULT   JOURNAL    JOB",
                "SHARED_DURABLE   SHARED      TEXT       NO_MATCHING OPERATOR  NO_JOURNAL PORT",
                "QUEUE            SHARED      OWN_FOLDER MSGBODY_MQ  DEFAULT   TWIN       JOB",
                "ALIAS            OWN         EBCDIC     MSGBODY_MQ  DEFAULT   TWIN       PORT",
                "QUEUE            DEAD_LETTER MQCIH      NO_MATCHING RETRY_FOR NO_JOURNAL JOB",
                "SUBSCRIBED_QUEUE OWN         OWN_FOLDER USUAL       THRESHOLD TWIN       JOB").map(RoundTrip::parse);
    }

    @ParameterizedTest
    @MethodSource
    @Tag("console")
    void hardestCells(RoundTrip cell) throws Exception {
        play(cell);
    }

    static List<RoundTrip> eachPair() {
        return RoundTrip.eachPair(Long.getLong("backstop.seed", 1));
    }

    @ParameterizedTest
    @MethodSource
    @Tag("console")
    void eachPair(RoundTrip cell) throws Exception {
        play(cell);
    }

    private void play(RoundTrip cell) throws Exception {
        boolean twin = cell.evidence() == Evidence.TWIN;
        // Managed subscriptions to one topic have one model queue, and so one backout queue.
        boolean twoSubscribers = twin && cell.source().isManaged() && cell.place() != Place.OWN;
        define(cell, twin && !twoSubscribers);
        Bean own = start("RATES", cell.source(), cell, cell::setReading);
        Bean other = start("PAY", twoSubscribers ? cell.source() : Source.QUEUE, cell, spec -> { });
        List<Bean> failing = twin ? List.of(own, other) : List.of(own);

        if (twin) { // its copy then fails second, by which the operator tells the two apart
            other.control().stop();
            Ports.awaitState(other.port(), "STOPPED");
        }
        send(cell);
        awaitMoves(cell, failing);
        if (cell.form() == Form.OWN_FOLDER) { // JMS does not show this folder to a bean
            assertThat(movedData().anyMatch(data -> data.contains("<tenant>acme</tenant>"))).as("the sender's folder")
                    .isEqualTo(!cell.losesOwnFolder());
        }
        if (cell.evidence() == Evidence.NO_JOURNAL) {
            assertThat(journal.erase(own.failed().get(0).id(), "olga")).isPositive();
        }
        fixed = true;
        resend(cell, failing, other);

        await().until(() -> own.control().getCommitted() + other.control().getCommitted() == failing.size());
        assertThat(moved()).isZero();
        assertThat(other.committed()).hasSize(twin ? 1 : 0);
        judge(cell, own, cell.reading());
        if (twin) {
            judge(cell, other, Reading.USUAL);
        }
    }

    private void define(RoundTrip cell, boolean copyToPay) {
        queueManager.mqsc("""
                DEFINE QLOCAL(RATES) BOTHRESH(%1$d) BOQNAME('%2$s')
                DEFINE QALIAS(RATES.ALIAS) TARGET(RATES)
                DEFINE QMODEL(RATES.MODEL) DEFTYPE(PERMDYN) SHARE DEFSOPT(SHARED) BOTHRESH(%1$d) BOQNAME('%2$s')
                DEFINE TOPIC(RATES) TOPICSTR('RATES') MDURMDL(RATES.MODEL)
                DEFINE QLOCAL(PAY) BOTHRESH(%1$d) BOQNAME('%3$s')
                """.formatted(cell.isMovedByClient() ? 1 : 0, switch (cell.place()) {
                    case OWN -> "BOQ";
                    case SHARED -> "SHARED";
                    case DEAD_LETTER -> " ";
                }, cell.place() == Place.DEAD_LETTER ? " " : "SHARED"));
        if (cell.source() == Source.SUBSCRIBED_QUEUE) {
            queueManager.mqsc("DEFINE SUB(RATES) TOPICSTR('" + TOPIC + "') DEST(RATES)");
        }
        if (copyToPay) {
            queueManager.mqsc("DEFINE SUB(PAY) TOPICSTR('" + TOPIC + "') DEST(PAY)");
        }
    }

    private Bean start(String name, Source source, RoundTrip cell, Consumer<BackstopActivationSpec> reading)
            throws ResourceException {
        List<Seen> failed = new CopyOnWriteArrayList<>();
        List<Seen> committed = new CopyOnWriteArrayList<>();
        activate(name, name, spec -> {
            cell.setMover(spec);
            reading.accept(spec);
            if (source == Source.ALIAS) {
                spec.setQueueName(name + ".ALIAS");
            } else if (source.isManaged()) {
                subscribe(spec, TOPIC, name);
                spec.setSharedSubscription(String.valueOf(source == Source.SHARED_DURABLE));
            }
        }, (message, transaction) -> {
            if (!fixed) {
                failed.add(Seen.of(message));
                throw new IllegalStateException("no rate");
            }
            committed.add(Seen.of(message));
        });
        return new Bean("LP." + name, Ports.awaitState("LP." + name, "STARTED"), failed, committed);
    }

    private void send(RoundTrip cell) throws MQException {
        if (cell.source().isPublished()) {
            sender.publish(TOPIC, cell.message("topic://" + TOPIC));
            return;
        }
        String queue = cell.source() == Source.ALIAS ? "RATES.ALIAS" : "RATES";
        sender.putCopy(queue, cell.message("queue:///" + queue));
        if (cell.evidence() == Evidence.TWIN) {
            sender.putCopy("PAY", cell.message("queue:///PAY"));
        }
    }

    private void awaitMoves(RoundTrip cell, List<Bean> failing) {
        for (Bean bean : failing) {
            if (failing.indexOf(bean) > 0) {
                bean.control().start();
            }
            await().until(() -> bean.control().getRolledBack() > 0);
            if (cell.mover() == Mover.OPERATOR) {
                Ports.awaitState(bean.port(), "STOPPED");
                bean.control().handleMessage("move", "INPUT", bean.failed().get(0).id(), "olga");
                bean.control().start();
                Ports.awaitState(bean.port(), "STARTED");
            }
            await().until(() -> moved() == failing.indexOf(bean) + 1 && bean.control().getActiveSessions() == 0);
        }
        journal.flush();
    }

    private long moved() {
        return movedData().count();
    }

    private Stream<String> movedData() {
        return Stream.of("BOQ", "SHARED", "DLQ").flatMap(queue -> queueManager.queue(queue).browse().stream())
                .filter(QueuedMessage::available).map(message -> new String(message.data(), StandardCharsets.UTF_8));
    }

    /** The operator chooses only after a refusal. */
    private void resend(RoundTrip cell, List<Bean> failing, Bean other) {
        List<FailedMessage> rows = list(MessageQuery.ALL);
        assertThat(rows).hasSameSizeAs(failing);
        List<String> ports = new ArrayList<>(failing.stream().map(Bean::port).toList());
        if (cell.hasSingleOrigin()) {
            assertThat(rows).extracting(FailedMessage::port).containsExactlyInAnyOrderElementsOf(ports);
        }
        rows.forEach(row -> ports.remove(row.port()));
        // A list shows the port that jms.Dst names, but a job needs more.
        boolean onlyListed = cell.route() == Route.JOB && cell.evidence() == Evidence.NO_JOURNAL
                && cell.place() != Place.DEAD_LETTER && cell.hasSingleOrigin();
        for (FailedMessage row : rows) {
            long before = moved();
            try {
                resendUnaided(cell, row, other);
                assertThat(onlyListed).as("a job has taken jms.Dst alone for an origin").isFalse();
            } catch (PortRefusedException refusal) {
                assertThat(row.port()).as(refusal.getMessage()).isEqualTo(onlyListed ? "LP.RATES" : "");
                assertThat(refusal).hasMessageContaining("origin");
                assertThat(moved()).isEqualTo(before);
                String origin = onlyListed ? row.port() : ports.remove(0);
                assertThat(run(resendTo(origin, ids(List.of(row)))).note()).isEmpty();
            }
        }
    }

    /** The other port is asked first, and must refuse what is not its own. */
    private void resendUnaided(RoundTrip cell, FailedMessage row, Bean other) {
        if (cell.route() == Route.JOB) {
            assertThat(run(request(Action.RESEND, ids(List.of(row)), "")).note()).isEmpty();
            return;
        }
        String place = row.deadLetter() ? "DEAD_LETTER" : "BACKOUT";
        try {
            jobs.resendOfPort(other.port(), place, row.id(), OPERATOR);
        } catch (PortRefusedException notItsOwn) {
            jobs.resendOfPort("LP.RATES", place, row.id(), OPERATOR);
        }
    }

    private static void judge(RoundTrip cell, Bean bean, Reading reading) {
        Seen first = bean.failed().get(0);
        String body = first.body();
        int replyStyle = first.replyStyle();
        if (cell.losesTopicHeader()) {
            body = body.replaceFirst("^52464820.*" + END_OF_TOPIC + "(20)*", "");
            replyStyle = reading == Reading.NO_MATCHING ? replyStyle : WMQConstants.WMQ_TARGET_DEST_MQ;
        }
        assertThat(bean.committed()).as(bean.port()).singleElement()
                .extracting(Seen::body, Seen::properties, Seen::replyStyle, Seen::hasCause)
                .containsExactly(body, first.properties(), replyStyle,
                        cell.mover() == Mover.RETRY_FOR && reading != Reading.MSGBODY_MQ);
    }
}
