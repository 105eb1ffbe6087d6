// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failure loses a non-persistent message no more than a persistent one. */
@Tag("client")
class NonPersistentTest extends MoverFixture {
    private static final String NOWHERE = "ALTER QLOCAL(BOQ) MAXDEPTH(0)\nALTER QLOCAL(DLQ) MAXDEPTH(0)\n";

    @ParameterizedTest
    @CsvSource({"false, 1, Auto-acknowledge", "false, 3, Dups-ok-acknowledge", "true, 1, Auto-acknowledge"})
    void aFailedMessageReturnsToABeanWithoutATransaction(boolean topic, String sessions, String acknowledgement)
            throws Exception {
        site.queueManager().mqsc(NEWS);
        TestBean failingOnce = TestBean.withoutTransaction("bean", (message, transaction) -> {
            if (!message.getJMSRedelivered()) {
                throw new IllegalStateException("try again");
            }
        });
        Consumer<BackstopActivationSpec> values = spec -> {
            spec.setMaximumRetries("5");
            spec.setMaximumSessions(sessions);
            spec.setAcknowledgeMode(acknowledgement);
        };
        ListenerPortMXBean port = site.start("port", failingOnce,
                topic ? Site.subscription("news", Site.durable("shop", "news", values)) : values);
        List<String> bodies = IntStream.range(0, 8).mapToObj(i -> "order " + i).toList();
        Random random = new Random(6);

        for (String body : bodies) {
            Original message = Original.text(body).with(fields -> fields.messageId = CMQC.MQMI_NONE);
            put(topic ? "NEWS" : "Q1", random.nextInt(3) == 0 ? message : message.notPersistent());
        }

        await().until(() -> port.getCommitted() == bodies.size());
        assertThat(failingOnce.seen()).filteredOn(TestBean.Seen::redelivered).extracting(TestBean.Seen::body)
                .containsExactlyInAnyOrderElementsOf(bodies);
    }

    /** One call marks the message, one gets it, and one commits. */
    @ParameterizedTest
    @CsvSource({"true, Auto-acknowledge", "true, Dups-ok-acknowledge", "false, Auto-acknowledge"})
    void aMessageCostsThreeRoundTripsWithoutATransaction(boolean persistent, String acknowledgement) throws Exception {
        site.adapter().setQueueWatchInterval("0");
        ListenerPortMXBean port = site.start("port", TestBean.withoutTransaction("bean", (message, none) -> { }),
                spec -> {
                    spec.setAcknowledgeMode(acknowledgement);
                    spec.setDirectReceive("false");
                });
        await().until(() -> !port.isStarting());
        int before = site.queueManager().recorder().calls().size();
        Original message = persistent ? Original.text("order") : Original.text("order").notPersistent();

        put("Q1", IntStream.range(0, 50).mapToObj(i -> message).toArray(Original[]::new));

        await().until(() -> port.getCommitted() == 50 && site.queue("Q1").isSettledAt(0));
        List<Verb> calls = site.queueManager().recorder().calls().stream().skip(before).map(RecordedCall::verb)
                .filter(verb -> verb != Verb.MQPUT && verb != Verb.MQOPEN && verb != Verb.MQCLOSE)
                .filter(verb -> verb != Verb.DELIVER).toList(); // the answer to a request
        assertThat(calls.size() / 50).isLessThanOrEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void withRetryForAMessageThatNoQueueAcceptsStopsThePort(boolean keepOrder) throws Exception {
        ListenerPortMXBean port = retryWithoutAPlace(Original.text("bad").notPersistent(), keepOrder);

        await().until(() -> port.getState().equals("STOPPED") || port.getMoved() > 0);

        assertThat(port.getStoppedBy()).isEqualTo("NO_PLACE_FOR_MESSAGE");
        site.queueManager().mqsc("ALTER QLOCAL(BOQ) MAXDEPTH(10)");
        port.start();
        site.awaitEmpty("Q1");
        assertThat(site.bodies("BOQ")).containsExactly("bad");
    }

    @Test
    void unlessItAsksToBeDiscarded() throws Exception {
        ListenerPortMXBean port =
                retryWithoutAPlace(Original.text("bad").notPersistent().report(CMQC.MQRO_DISCARD_MSG), false);

        await().until(() -> port.getMoved() == 1);

        assertThat(port.getLastMove()).contains("discarded");
        Ports.awaitState("port", "STARTED");
    }

    private ListenerPortMXBean retryWithoutAPlace(Original message, boolean keepOrder) throws Exception {
        site.queueManager().mqsc(NOWHERE);
        ListenerPortMXBean port = site.start("port", bean, spec -> {
            spec.setRetryFor("1");
            spec.setKeepOrder(String.valueOf(keepOrder));
        });
        put("Q1", message);
        return port;
    }
}
