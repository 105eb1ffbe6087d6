// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** BOQ has a message that failed on the port, and a copy that names the port's queue but failed elsewhere. */
class AssumedOriginTest extends Incident {
    private static final Selection OF_PORT = new Selection.Matching(MessageQuery.of("LP.ORDERS", ""), Optional.empty());

    @BeforeEach
    void failOneAndCopyOne() throws Exception {
        ListenerPortMXBean port = startedPort("ORDERS", 5);
        sender.put("ORDERS", Sender.jms("ORDERS", "", "failed here"));
        awaitDepth("BOQ", 1);
        port.stop();
        Ports.awaitState("LP.ORDERS", "STOPPED");
        sender.put("BOQ", Sender.jms("ORDERS", "", "copy"));
    }

    @ParameterizedTest
    @CsvSource({"RESEND, ''", "MOVE, OTHER", "DELETE, ''"})
    @Tag("slow")
    void aJobOnThePortLeavesTheCopyAlone(Action action, String target) {
        JobStatus job = run(request(action, OF_PORT, target));

        assertThat(bodies("BOQ")).containsExactly("copy");
        assertThat(job.complete()).isFalse();
        assertThat(job.note()).contains("Left alone: 1 message of unknown origin on BOQ");
    }

    @Test
    void aResendOfTheCopyNeedsThePortThatItNamesAsItsOrigin() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(REFUNDS) BOQNAME(BOQ)");
        stoppedPort("REFUNDS");
        Selection copy = ids(list(MessageQuery.ALL).stream().filter(row -> row.detail().isEmpty()).toList());

        for (Selection selection : List.of(copy, EVERYTHING)) {
            assertThatThrownBy(() -> run(request(Action.RESEND, selection, "")))
                    .hasMessageContaining("The origin of 1").hasMessageEndingWith("LP.ORDERS (ORDERS).");
        }
        assertThat(run(resendTo("LP.REFUNDS", copy)).note()).contains("it was sent to ORDERS, not to REFUNDS");
        assertThat(depth("BOQ")).isEqualTo(2);
        Selection own = ids(list(MessageQuery.ALL).stream().filter(row -> !row.detail().isEmpty()).toList());
        assertThatThrownBy(() -> run(resendTo("LP.ORDERS", own))).hasMessageContaining("no effect");

        assertThat(run(resendTo("LP.ORDERS", OF_PORT)).complete()).isTrue();
        assertThat(bodies("ORDERS")).containsExactly("failed here", "copy");
    }
}
