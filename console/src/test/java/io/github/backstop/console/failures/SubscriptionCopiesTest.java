// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.console.text.RefusedRequestException;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import jakarta.jms.Connection;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Two subscribers share a backout queue, and the journal does not say whose copy is whose. */
class SubscriptionCopiesTest extends Incident {
    private static final List<String> BODIES = List.of("up", "up", "down");

    enum Publisher { NOT_JMS, NO_CORRELATION_ID, TEXT_IDS, BINARY_IDS }

    enum Subscriber { MOVED_BY_CLIENT, MOVED_BY_PORT, ON_A_QUEUE }

    /** Leaves out the copies that lose their topic on a queue, and then look like the equal replies below. */
    static Stream<Arguments> all() {
        return Stream.of(Publisher.values()).flatMap(publisher -> Stream.of(Subscriber.values())
                .filter(subscriber -> publisher != Publisher.NOT_JMS || subscriber != Subscriber.ON_A_QUEUE)
                .map(subscriber -> Arguments.of(publisher, subscriber)));
    }

    @Tag("slow")
    @Test
    void aPublishersCorrelationIdsHideNoCopy() throws Exception {
        eachPortGetsItsOwnCopiesInOneJob(Publisher.BINARY_IDS, Subscriber.MOVED_BY_CLIENT);
    }

    @Tag("console")
    @ParameterizedTest
    @MethodSource("all")
    void eachPortGetsItsOwnCopiesInOneJob(Publisher publisher, Subscriber subscriber) throws Exception {
        queueManager.mqsc("DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) SHARE DEFSOPT(SHARED) BOQNAME(BOQ) BOTHRESH("
                + (subscriber == Subscriber.MOVED_BY_PORT ? 0 : 1) + ")\n"
                + "DEFINE TOPIC(PRICES) TOPICSTR('prices') MDURMDL(MODEL)");
        ListenerPortMXBean billing = start("BILLING", subscriber);
        ListenerPortMXBean stock = start("STOCK", subscriber);
        publish(publisher);
        awaitDepth("BOQ", 6);
        restartConsole(Files.createDirectory(directory.resolve("empty")), directory);
        fixed = true;
        String own = shown("BILLING", "DESTCORL").toLowerCase(Locale.ROOT);
        assertThat(list(MessageQuery.ALL)).extracting(FailedMessage::resendTarget).hasSize(6).containsOnly("");

        for (JobRequest all : List.of(resendTo("LP.BILLING", EVERYTHING),
                request(Action.RESEND, EVERYTHING, shown("BILLING", "DEST")))) {
            assertThatThrownBy(() -> run(all)).isInstanceOf(RefusedRequestException.class)
                    .hasMessageContainingAll("ID:" + own, "correlationId", "DESTCORL");
        }
        assertThat(depth("BOQ")).isEqualTo(6);

        Selection billings = new Selection.Matching(new MessageQuery("", "", "", "", "", "ID:" + own, Optional.empty(),
                Optional.empty(), "", "", ""), Optional.empty());
        assertThat(run(resendTo("LP.BILLING", billings)).done()).isEqualTo(3);
        await().until(() -> billing.getCommitted() == 3);
        assertThat(processed).containsExactlyInAnyOrderElementsOf(BODIES);
        assertThat(run(resendTo("LP.STOCK", EVERYTHING)).done()).isEqualTo(3);
        await().until(() -> stock.getCommitted() == 3);
    }

    @Test
    void equalRepliesToDifferentRequestsAreNoCopies() throws Exception {
        stoppedPort("REFUNDS");
        stoppedPort("RETURNS");
        sender.put("SHARED", 3, number -> {
            MQMessage reply = Sender.text("done");
            reply.correlationId = new byte[] {(byte) (number + 1)};
            return reply;
        });

        assertThat(run(resendTo("LP.REFUNDS", EVERYTHING)).done()).isEqualTo(3);
    }

    private ListenerPortMXBean start(String name, Subscriber subscriber) throws Exception {
        if (subscriber == Subscriber.ON_A_QUEUE) {
            queueManager.mqsc("DEFINE QLOCAL(" + name + ") BOTHRESH(1) BOQNAME(BOQ)\n"
                    + "DEFINE SUB('" + subscription(name) + "') TOPICSTR('prices') DEST(" + name + ")");
            return startedPort(name, -1);
        }
        activate(name, spec -> {
            subscribe(spec, "prices", name);
            spec.setMaximumRetries("-1");
            spec.setRetryFor(subscriber == Subscriber.MOVED_BY_PORT ? "1" : null);
        });
        return Ports.awaitState("LP." + name, "STARTED");
    }

    private void publish(Publisher publisher) throws Exception {
        try (Connection connection = new MqConnector(Map.of("connectionNameList",
                "127.0.0.1(" + queueManager.port() + ")")).connection()) {
            Session session = connection.createSession();
            for (int i = 0; i < BODIES.size(); i++) {
                if (publisher == Publisher.NOT_JMS) {
                    sender.publish("prices", Sender.text(BODIES.get(i)));
                    continue;
                }
                Message message = session.createTextMessage(BODIES.get(i));
                message.setJMSCorrelationID(switch (publisher) {
                    case TEXT_IDS -> "request " + i;
                    case BINARY_IDS -> "ID:" + ("a" + i).repeat(24);
                    default -> null;
                });
                session.createProducer(session.createTopic("prices")).send(message);
            }
        }
    }

    private static String subscription(String name) {
        return "JMS:QM1:" + name + ":" + name;
    }

    private String shown(String name, String attribute) throws IOException {
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        queueManager.mqscPrompt(new BufferedReader(new StringReader("DISPLAY SUB('" + subscription(name)
                + "') DEST DESTCORL\n")), new PrintStream(answer, true, StandardCharsets.UTF_8));
        return Pattern.compile(attribute + "\\((.+?)\\)").matcher(answer.toString(StandardCharsets.UTF_8)).results()
                .findFirst().orElseThrow().group(1);
    }
}
