// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.testing.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the overview says about a real port that is set up wrongly. */
@Tag("slow")
class SetUpMistakesTest extends Incident {
    private TestServer console;

    @BeforeEach
    void openConsole() {
        console = new TestServer(MBEANS, journal, directory);
        adapter.setQueueWatchInterval("1");
    }

    @AfterEach
    void closeConsole() {
        console.failures.close();
    }

    /** A port with retryFor opens its queue through other classes of the client. */
    @ParameterizedTest
    @CsvSource({"0, 0, Stopped", "5, 0, Recovering", "5, 900, Recovering"})
    void theCauseAndRemedyNeedNoClickAndTheClientsWordsDo(String attempts, String retryFor, String state)
            throws Exception {
        queueManager.mqsc("ALTER QMGR CHAD(DISABLED)");
        for (String port : new String[] {"ADDRESS", "CHANNEL", "MANAGER", "ODRERS"}) {
            activate(port, spec -> {
                spec.setRecoveryRetries(attempts);
                spec.setRetryFor(retryFor);
                spec.setPort(port.equals("ADDRESS") ? String.valueOf(FreePorts.one()) : null);
                spec.setChannel(port.equals("CHANNEL") ? "NO.SUCH" : null);
                spec.setQueueManager(port.equals("MANAGER") ? "QM2" : null);
            });
        }

        await().untilAsserted(() -> assertThat(withoutAClick(console.overview()))
                .containsIgnoringCase("4 ports, all " + state).contains("nothing answers at", "has no channel NO.SUCH",
                        "is not QM2 (MQRC_Q_MGR_NAME_ERROR 2058). Correct queueManager",
                        "queue ODRERS does not exist (MQRC_UNKNOWN_OBJECT_NAME 2085). Define the queue")
                .doesNotContain("JMSWMQ", "unreachable"));
        assertThat(withoutAClick(console.page("LP.ODRERS"))).contains("does not exist (MQRC_UNKNOWN_OBJECT_NAME")
                .doesNotContain("JMSWMQ", "queue:///ODRERS");
        assertThat(console.page("LP.ODRERS")).contains("queue:///ODRERS");
    }

    @Test
    void aMissingBackoutQueueIsShownUntilItIsDefined() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0) BOQNAME(LATER)");
        ListenerPortMXBean port = startedPort("ORDERS", 5);

        await().untilAsserted(() -> assertThat(console.overview())
                .contains("Backout queue LATER does not exist on QM1. DEFINE QLOCAL", "badge warn\">Started"));
        assertThat(console.page("LP.ORDERS")).contains("Backout queue LATER does not exist",
                "<code>DEFINE QLOCAL('LATER')</code>");
        assertThat(port.getStatus().get("traits")).contains("BACKOUT_QUEUE_MISSING");

        queueManager.mqsc("DEFINE QLOCAL(LATER)");

        await().untilAsserted(() -> assertThat(console.overview()).contains("badge started\">Started"));
        assertThat(port.getAdvice()).isEmpty();
    }

    @Test
    void aQueueThatIsNearlyFullIsOnTheOverview() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) MAXDEPTH(8)");
        sender.put("ORDERS", 7, i -> Sender.text("order"));
        activate("ORDERS", spec -> spec.setMessageSelector("colour = 'none'"));

        await().untilAsserted(() -> assertThat(console.overview())
                .contains("Queue ORDERS on QM1 holds 7 of 8 messages", "badge warn\">Started"));
    }

    private static String withoutAClick(String html) {
        return html.replaceAll("(?s)</summary>.*?</details>", "");
    }
}
