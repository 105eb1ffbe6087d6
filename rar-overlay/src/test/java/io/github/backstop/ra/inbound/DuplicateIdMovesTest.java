// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenMessage;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves and operator actions hit the message that was meant, although others have its MsgId. */
@Tag("client")
@Tag("slow")
class DuplicateIdMovesTest extends MoverFixture {

    private static Original keyed(int key, String body) {
        return Original.of("MQHRF2", 273, 819, Original.header(273, 1208, "MQSTR", 1208,
                body.getBytes(StandardCharsets.UTF_8), "<usr><k dt='i4'>" + key + "</k></usr>"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delete", "move", "skip"})
    void anAmbiguousIdIsRefusedAndACandidateNamesOneMessage(String verb) throws Exception {
        put("Q1", keyed(2, "other"), keyed(1, "bad"));
        ListenerPortMXBean port = site.activate("twins", bean, spec -> spec.setMessageSelector("k = 1"));
        await().until(() -> port.getState().equals("STOPPED") && port.getStoppedBy().equals("POISON"));
        List<String> names = port.browseMessages("", 10).stream().map(OpenMessage::getMessageId).toList();

        assertThatThrownBy(() -> port.handleMessage(verb, "", port.getLastFailedMessageId(), "alice"))
                .hasMessageContainingAll("ambiguous", names.get(0) + " (backout count 0",
                        names.get(1) + " (backout count 1");
        assertThat(site.backoutCounts("Q1")).containsExactly(0, 1);
        assertThat(port.readMessage("", names.get(1), 10).getBody()).isEqualTo("bad");
        assertThat(port.getFailure(names.get(1))).isNotNull();

        port.handleMessage(verb, "", names.get(1), "alice");

        assertThatThrownBy(() -> port.handleMessage(verb, "", names.get(1), "alice")).hasMessageContaining("not on");
        assertThat(site.bodies("Q1")).isEqualTo(verb.equals("skip") ? List.of("other", "bad") : List.of("other"));
        assertThat(site.backoutCounts("Q1")).containsOnly(0);
    }

    @ParameterizedTest
    @CsvSource({"IBM, 0", "BACKSTOP, 0", "IBM, 1000"})
    void onlyRejectedMessagesAreMovedEvenIfOthersHaveFailedToo(String engine, String nonAsf) throws Exception {
        List<String> bodies = IntStream.range(0, 100).mapToObj(i -> (i % 10 == 5 ? "bad " : "good ") + i).toList();
        put("Q1", bodies.stream().map(Original::text).toArray(Original[]::new));
        TestBean rejecting = TestBean.transacted("bean", (message, transaction) -> {
            String body = message.getBody(String.class);
            message.clearBody();
            if (body.startsWith("bad")) {
                Ports.port("twins").rejectMessage(ID, "", body);
            } else if (body.endsWith("4") && message.getIntProperty("JMSXDeliveryCount") < 3) {
                throw new IllegalStateException("try again");
            }
        });
        ListenerPortMXBean port = site.start("twins", rejecting, spec -> {
            spec.setEngine(engine);
            spec.setNonASFTimeout(nonAsf);
            spec.setMaximumSessions("4");
            spec.setMaximumRetries("-1");
        });

        await().until(() -> port.getCommitted() + port.getMoved() == 100 || port.getState().equals("STOPPED"));

        assertThat(site.bodies("BOQ")).as(port.getReason())
                .containsExactlyInAnyOrderElementsOf(bodies.stream().filter(body -> body.startsWith("bad")).toList());
        assertThat(port.getState()).isEqualTo("STARTED");
    }

    @Test
    void aFailedMessageThatDiffersOnlyInAPropertyStays() throws Exception {
        put("Q1", keyed(2, "bad"), keyed(1, "bad"));
        ListenerPortMXBean other = site.activate("other", bean, spec -> spec.setMessageSelector("k = 2"));
        await().until(() -> other.getState().equals("STOPPED") && other.getRolledBack() == 1);

        ListenerPortMXBean port = site.start("twins", bean, spec -> {
            spec.setMessageSelector("k = 1");
            spec.setMaximumRetries("-1");
            spec.setBackoutThreshold("1");
        });

        await().until(() -> port.getMoved() > 0);
        assertThat(site.receive("BOQ").getIntProperty("k")).isOne();
        assertThat(site.receive("Q1").getIntProperty("k")).isEqualTo(2);
    }
}
