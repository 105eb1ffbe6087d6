// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An administrator alters BOTHRESH or BOQNAME while the port runs. */
@Tag("client")
class AlteredQueueTest extends MoverFixture {
    private static final String ALTERED = "BSTP0405I";
    private static final Original WHOLE = SenderHeader.MQHSAP.before(Original.text("order"));

    private final TestBean failing = TestBean.transacted("bean", (message, transaction) ->
            transaction.setRollbackOnly());

    /** Each session can fail once while the port asks, so a lower threshold is safe only above their number. */
    @ParameterizedTest
    @CsvSource({"0, 3, 1, 0", "0, 3, 2, 0", "0, 3, 1, 200", "5, 3, 1, 0", "5, 3, 2, 0", "5, 1, 1, 0", "2, 4, 5, 0",
        "5, 3, 2, 200"})
    @Tag("adapter")
    void theNextPoisonMessageIsMovedWholeAtTheNewThreshold(int before, int after, String sessions, String nonAsf)
            throws Exception {
        alter("BOTHRESH(" + before + ")");
        start(Map.of("maximumSessions", sessions, "nonASFTimeout", nonAsf));

        alter("BOTHRESH(" + after + ")");
        put("Q1", WHOLE);

        assertWholeOn("BOQ");
        assertThat(failing.seen()).hasSize(after);
    }

    @Test
    void aThresholdEndsTheRetriesOfAMessageThatIsFailing() throws Exception {
        try (AdapterLog log = new AdapterLog()) {
            ListenerPortMXBean port = start(Map.of());
            put("Q1", WHOLE);
            await().until(() -> port.getRolledBack() > 3);

            alter("BOTHRESH(3)");

            assertWholeOn("BOQ");
            assertThat(log.lines()).filteredOn(line -> line.contains(ALTERED)).hasSize(1);
            assertThat(port.getState()).isEqualTo("STARTED");
        }
    }

    @Test
    @Tag("adapter")
    void aLaterBackoutQueueIsUsed() throws Exception {
        site.queueManager().mqsc("DEFINE QLOCAL(OTHER)");
        alter("BOTHRESH(2)");
        start(Map.of());
        put("Q1", WHOLE);
        assertWholeOn("BOQ");

        alter("BOQNAME(OTHER)");

        await().until(() -> {
            put("Q1", WHOLE);
            site.awaitEmpty("Q1");
            return site.depth("OTHER") > 0;
        });
        assertWholeOn("OTHER");
    }

    @Test
    void aNewThresholdDoesNotCutRetryForShort() throws Exception {
        ListenerPortMXBean port = start(Map.of("profile", "production", "keepOrder", "false", "redeliveryDelay", "10",
                "maximumRedeliveryDelay", "10"));

        alter("BOTHRESH(3)");
        put("Q1", WHOLE);

        await().until(() -> port.getRolledBack() > 6 || site.depth("BOQ") > 0);
        assertThat(on("BOQ")).isEmpty();
    }

    /** BOTHRESH(1) rules retries out, and the message can no longer be got. */
    @Test
    @Tag("adapter")
    void aMessageThatWasBeingRetriedIsMovedWholeIfTheProfileGivesWay() throws Exception {
        ListenerPortMXBean port = start(Map.of("profile", "production", "keepOrder", "false"));
        put("Q1", WHOLE);
        await().until(() -> port.getRolledBack() > 0);
        port.stop("test");
        Ports.awaitState("port", "STOPPED");

        alter("BOTHRESH(1)");
        port.start("test");

        assertWholeOn("BOQ");
        await().until(() -> port.getMoved() == 1);
    }

    @Test
    @Tag("adapter")
    void aPortThatMustKeepTheOrderRefusesTheThresholdAndKeepsItsMessage() throws Exception {
        start(Map.of("profile", "production", "keepOrder", "true"));

        alter("BOTHRESH(3)");
        put("Q1", WHOLE);

        Ports.awaitState("port", "STOPPED");
        assertThat(site.backoutCounts("Q1")).containsExactly(1);
    }

    @Test
    @Tag("adapter")
    void anotherAttributeLeavesTheConsumerAlone() throws Exception {
        alter("BOTHRESH(3)");
        try (AdapterLog log = new AdapterLog()) {
            start(Map.of());

            alter("MAXDEPTH(9999)");
            put("Q1", WHOLE);

            assertWholeOn("BOQ");
            assertThat(log.lines()).noneMatch(line -> line.contains(ALTERED));
        }
    }

    @Test
    @Tag("adapter")
    void twoServersFollowAChangeAndItsUndoing() throws Exception {
        alter("BOTHRESH(3)");
        List<ListenerPortMXBean> ports = List.of(start(Map.of()), start("other", Map.of()));

        alter("BOTHRESH(0)");
        put("Q1", WHOLE);
        await().until(() -> ports.stream().allMatch(port -> port.getRolledBack() > 3) || site.depth("BOQ") > 0);
        assertThat(on("BOQ")).isEmpty();

        alter("BOTHRESH(3)");
        await().until(() -> site.queue("BOQ").isSettledAt(1));
        site.awaitEmpty("Q1");
        assertThat(ports).allMatch(port -> port.getStoppedBy().isEmpty());
    }

    @Test
    @Tag("adapter")
    void anInquiryThatHasLostItsConnectionIsRepeated() throws Exception {
        ListenerPortMXBean port = start(Map.of());
        put("Q1", WHOLE);
        await().until(() -> port.getRolledBack() > 0);
        site.queueManager().faults().fail(Verb.MQINQ, "Q1", CMQC.MQRC_CONNECTION_BROKEN);
        await().until(() -> site.calls(Verb.MQINQ).stream()
                .anyMatch(call -> call.reason() == CMQC.MQRC_CONNECTION_BROKEN));
        site.queueManager().faults().healAll();

        alter("BOTHRESH(3)");

        assertWholeOn("BOQ");
    }

    private ListenerPortMXBean start(Map<String, String> values) throws Exception {
        return start("port", values);
    }

    private ListenerPortMXBean start(String name, Map<String, String> values) throws Exception {
        Map<String, String> all = new HashMap<>(values);
        if (!all.containsKey("profile")) {
            all.put("maximumRetries", "-1");
        }
        ListenerPortMXBean port = site.start(name, failing, spec -> spec.giveAll(all));
        await().until(() -> !port.isStarting());
        return port;
    }

    private void alter(String attributes) {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) " + attributes);
    }

    private void assertWholeOn(String queue) {
        await().until(() -> site.queue(queue).isSettledAt(1));
        assertThat(on(queue).get(0).data()).isEqualTo(WHOLE.data());
    }
}
