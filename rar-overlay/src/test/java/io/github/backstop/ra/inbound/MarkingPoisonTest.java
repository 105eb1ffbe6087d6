// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.AdapterLog;
import java.util.HexFormat;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The marking consumer moves poison, and then goes on as if it had never been there. */
@Tag("client")
class MarkingPoisonTest extends MoverFixture {

    private static Original withId(String hexByte, Original message) {
        return message.with(fields -> fields.messageId = HexFormat.of().parseHex(hexByte.repeat(24)));
    }

    @ParameterizedTest
    @EnumSource(names = {"MARKING", "SELECTING"})
    void anUnknownCcsidIsMovedAndLoggedWithoutAnyThreshold(Consumers consumer) throws Exception {
        try (AdapterLog log = new AdapterLog()) {
            Original unreadable = Original.of("MQSTR", 273, 4711, new byte[] {'a'});
            put("Q1", unreadable);
            site.send("good");

            ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> { }));

            await().until(() -> port.getCommitted() == 1 && site.depth("Q1") == 0);
            assertThat(on("BOQ")).extracting(QueuedMessage::data).containsExactly(unreadable.data());
            assertThat(log.lines()).anyMatch(line -> line.matches("BSTP\\d+W .*") && line.contains(ID)
                    && line.contains("4711"));
        }
    }

    @Test
    void messagesBehindAMalformedMapAreNotTakenForUnwanted() throws Exception {
        Original map = Original.rfh2(273, 819, 1208, "<mcd><Msd>jms_map</Msd></mcd>");
        put("Q1", map, withId("22", Original.text("g1")),
                withId("33", Original.text("g2").report(CMQC.MQRO_DISCARD_MSG)));

        ListenerPortMXBean port = site.start("port", bean,
                Consumers.SELECTING.with(spec -> spec.setMessageRetention("false")));

        site.awaitEmpty("Q1");
        assertThat(bean.bodies()).containsExactly("g1", "g2");
        assertThat(on("BOQ")).extracting(QueuedMessage::data).containsExactly(map.data());
        assertThat(port.getState()).isEqualTo("STARTED");
    }

    @Test
    void messagesThatFourSessionsMovedAreNotLookedForAgain() throws Exception {
        site.send(IntStream.range(0, 20).mapToObj(i -> "bad " + i).toArray(String[]::new));
        assertIdleAfterMoving(20, "4");
    }

    @Test
    void aMessageThatWasAtTheThresholdAtTheStartIsNotLookedForAgain() throws Exception {
        site.send("bad");
        ListenerPortMXBean first = site.activate("first", bean, spec -> { });
        await().until(() -> first.getRolledBack() == 1 && first.getState().equals("STOPPED"));
        site.deactivateAll();

        assertIdleAfterMoving(1, "1");
        assertThat(bean.bodies()).as("by the first port only").containsExactly("bad");
    }

    private void assertIdleAfterMoving(int messages, String sessions) throws Exception {
        site.adapter().setQueueWatchInterval("0");
        ListenerPortMXBean port = site.start("port", bean, Consumers.MARKING.with(spec -> {
            spec.setMaximumSessions(sessions);
            spec.setMaximumRetries("-1");
            spec.setBackoutThreshold("1");
        }));
        await().until(() -> port.getMoved() == messages && !port.isStarting() && port.getActiveSessions() == 0);
        awaitIdleBrowses(); // a session may still be looking for what another has moved
        int opens = calls(Verb.MQOPEN);

        awaitIdleBrowses();

        assertThat(calls(Verb.MQOPEN)).isEqualTo(opens);
    }

    private void awaitIdleBrowses() {
        int gets = calls(Verb.MQGET);
        await().until(() -> calls(Verb.MQGET) >= gets + 2);
    }

    private int calls(Verb verb) {
        return site.queueManager().recorder().calls(verb, "Q1").size();
    }
}
