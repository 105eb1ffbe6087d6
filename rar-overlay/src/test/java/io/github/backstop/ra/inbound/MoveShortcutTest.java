// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import jakarta.resource.ResourceException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * With engine=AUTO the port may move before IBM's client does. Only the number of calls may show it. On an exclusive
 * queue, such a port keeps IBM's consumer.
 */
@Tag("client")
class MoveShortcutTest {
    private final Site site = new Site("""
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(OTHER)
            DEFINE QLOCAL(Q1) BOTHRESH(2) BOQNAME(BOQ) DEFSOPT(EXCL)""");
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
        throw new IllegalStateException("sold out");
    });

    @AfterEach
    void close() {
        site.close();
    }

    private ListenerPortMXBean start(String engine) throws ResourceException {
        site.adapter().setQueueWatchInterval("0");
        ListenerPortMXBean port = site.start("port", bean, spec -> {
            spec.setEngine(engine);
            spec.setMaximumRetries("-1");
        });
        await().until(() -> !port.isStarting());
        return port;
    }

    private void fail(String body) throws Exception {
        site.send(body);
        site.awaitEmpty("Q1");
    }

    private List<RecordedCall> movesByThePort() {
        return site.queueManager().recorder().calls(Verb.MQGET, "Q1").stream()
                .filter(call -> (call.options() & CMQC.MQGMO_MSG_UNDER_CURSOR) != 0).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"IBM", "AUTO"})
    void theMoveIsNeitherCountedNorLoggedAndItsCauseIsKept(String engine) throws Exception {
        try (AdapterLog log = new AdapterLog()) {
            ListenerPortMXBean port = start(engine);

            fail("bad");

            assertThat(port.getFailure(site.receive("BOQ").getJMSMessageID())).isNotNull();
            assertThat(port.getEngine()).isEqualTo("IBM");
            assertThat(port.getMoved()).isZero();
            assertThat(port.getRolledBack()).isEqualTo(2);
            assertThat(log.lines()).noneMatch(line -> line.contains("was moved"));
        }
        assertThat(movesByThePort()).hasSize(engine.equals("AUTO") ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"IBM", "AUTO"})
    void aChangeBeforeTheFirstFailureTakesEffect(String engine) throws Exception {
        start(engine);
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(4) BOQNAME(OTHER)");

        fail("bad");

        assertThat(bean.bodies()).hasSize(4);
        assertThat(site.bodies("OTHER")).containsExactly("bad");
    }

    @Test
    void withIbmsEngineALaterChangeWaitsForTheNextStart() throws Exception {
        start("IBM");
        fail("before");
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(4) BOQNAME(OTHER)");

        fail("after");

        assertThat(bean.bodies()).containsExactly("before", "before", "after", "after");
        assertThat(site.bodies("BOQ")).containsExactly("before", "after");
    }

    @Test
    void unusualMessagesAreLeftToTheClient() throws Exception {
        start("AUTO");

        Consumers.put(site, Original.text("report").report(CMQC.MQRO_EXCEPTION),
                Original.text("discard").report(CMQC.MQRO_DISCARD_MSG), Original.text("abc"),
                Original.rfh2(273, 1208, 1208, "<jms><Pri>7</Pri></jms>"), Original.text("long".repeat(100_000)));

        await().until(() -> site.depth("Q1") == 0 && site.queue("BOQ").isSettledAt(5));
        assertThat(movesByThePort()).isEmpty();
    }

    @Test
    void oneInquiryServesAStart() throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) DEFSOPT(SHARED)");
        site.adapter().setQueueWatchInterval("0");
        ListenerPortMXBean port = site.start("port", bean, spec -> {
            spec.setMaximumMessages("10");
            spec.setNonASFTimeout("600000");
        });
        await().until(() -> !port.isStarting());

        assertThat(site.queueManager().recorder().calls(Verb.MQINQ, "Q1"))
                .filteredOn(call -> call.selectors().contains(CMQC.MQIA_BACKOUT_THRESHOLD))
                .as("for the rule, and for the base queue's name").hasSize(2);
    }
}
