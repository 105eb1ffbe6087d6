// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static io.github.backstop.ra.inbound.Consumers.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.TestBean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With receiveConversion=QMGR, a message is moved for its own fault, and never for the port's setting. */
@Tag("client")
@Tag("adapter")
class UnconvertibleMessagesTest {

    private static final Original NOT_IN_ITS_CCSID = Original.of("MQSTR", 273, 943, new byte[] {(byte) 0x81});

    private final Site site = new Site("""
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(Q1) BOQNAME(BOQ)
            DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) BOQNAME(BOQ)
            DEFINE TOPIC(NEWS) TOPICSTR('NEWS') MDURMDL(MODEL)
            """);
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });

    @AfterEach
    void close() {
        site.close();
    }

    private ListenerPortMXBean start(Consumers consumer, String retryFor, boolean topic, String ccsid)
            throws Exception {
        if (topic) {
            site.queueManager().mqsc("DELETE QLOCAL(Q1)\nDEFINE QALIAS(Q1) TARGTYPE(TOPIC) TARGET(NEWS)");
        }
        return site.start("port", bean, consumer.with(spec -> {
            spec.setReceiveConversion("QMGR");
            spec.setReceiveCCSID(ccsid);
            if (retryFor != null) {
                spec.setRetryFor(retryFor);
                spec.setMaximumRetries("-1");
            }
            if (topic) {
                spec.setQueueName(null);
                spec.setDestinationType("jakarta.jms.Topic");
                spec.setDestination("NEWS");
                spec.setSubscriptionDurability("Durable");
                spec.setSubscriptionName("news");
                spec.setClientId("news");
            }
        }));
    }

    @ParameterizedTest
    @CsvSource({"ASF, , false", "NON_ASF, , false", "ASF, 60, false", "NON_ASF, , true"})
    void aMessageThatCannotBeConvertedIsMovedUnchanged(Consumers consumer, String retryFor, boolean topic)
            throws Exception {
        ListenerPortMXBean port = start(consumer, retryFor, topic, null);
        Original unknownCcsid = Original.of("MQSTR", 273, 65_000, new byte[] {1});
        Original damagedHeader = Original.of("MQHRF2", 785, 37, new byte[] {2});
        Original ownFormat = Original.of("ACME", 785, 37, new byte[] {3}); // IBM's client delivers it unconverted

        put(site, unknownCcsid, damagedHeader, NOT_IN_ITS_CCSID, ownFormat, Original.text("good"));

        await().until(() -> (port.getCommitted() == 2 && site.queue("BOQ").isSettledAt(3))
                || port.getCommitted() > 2 || !port.getStoppedBy().isEmpty());
        assertThat(port.getReason()).isEmpty();
        assertThat(site.queue("BOQ").browse()).extracting(message -> message.data())
                .map(data -> topic ? new byte[] {data[data.length - 1]} : data) // behind the header with the topic
                .containsExactlyInAnyOrder(unknownCcsid.data(), damagedHeader.data(), NOT_IN_ITS_CCSID.data());
    }

    /** 65000 is unknown. For 819 the answer is MQRC_NOT_CONVERTED, which does not say whose fault it is. */
    @ParameterizedTest
    @CsvSource({"ASF, , 65000", "NON_ASF, , 65000", "ASF, 60, 65000", "ASF, , 819"})
    void aWrongReceiveCcsidStopsThePortAndMovesNothing(Consumers consumer, String retryFor, String ccsid)
            throws Exception {
        ListenerPortMXBean port = start(consumer, retryFor, false, ccsid);

        put(site, NOT_IN_ITS_CCSID, Original.text("good"));
        await().until(() -> port.getState().equals("STOPPED") || site.depth("Q1") < 2);
        int backouts = site.backoutCounts("Q1").get(0);
        port.start();

        await().until(() -> site.depth("Q1") < 2
                || (site.backoutCounts("Q1").get(0) > backouts && port.getState().equals("STOPPED")));
        assertThat(site.depth("BOQ")).isZero();
        assertThat(site.depth("Q1")).isEqualTo(2);
        assertThat(port.getReason()).contains("receiveCCSID");
        assertThat(port.getStoppedBy()).as("a stop that never ends by itself").isEqualTo("CONFIGURATION");
    }
}
