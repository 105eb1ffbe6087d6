// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.TestNaming;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Behind IBM's adapter, a stopped port notices that another program has taken the message that stopped it. */
@Tag("client")
class IbmStoppingMessageTest extends IbmSite {

    @Test
    void thePollFindsThatOutWithThePortsOwnConnection() throws Exception {
        queues("BOTHRESH(0)");
        ListenerPortMXBean port = stoppedByMessage(null);
        assertThat(List.of(isGoneAfterPoll(port), isGoneAfterPoll(port))).containsOnly(false);

        await().ignoreExceptions().untilAsserted(() -> site.queueManager().mqsc("CLEAR QLOCAL(Q1)"));
        site.send("good");

        await().until(() -> isGoneAfterPoll(port));
    }

    @Test
    void throughJmsAWholeListOfTheQueueTellsIt() throws Exception {
        queues("BOTHRESH(0)");
        try (TestNaming naming = withFactory("SYSTEM.DEF.SVRCONN")) {
            ListenerPortMXBean port = stoppedByMessage("messageRetention=NO");
            assertThat(port.browseMessages("INPUT", 10)).hasSize(1);
            assertThat(isGoneAfterPoll(port)).isFalse();

            await().ignoreExceptions().untilAsserted(() -> site.queueManager().mqsc("CLEAR QLOCAL(Q1)"));
            site.send("good", "good too");
            port.browseMessages("INPUT", 1);
            assertThat(isGoneAfterPoll(port)).as("after a part of the list").isFalse();

            port.browseMessages("INPUT", 10);
            assertThat(List.of(isGoneAfterPoll(port), isGoneAfterPoll(port))).containsOnly(true);
        }
    }

    @Test
    void aSubscriberSaysThatItCannotReachThatMessage() throws Exception {
        queues("");
        ListenerPortMXBean port = start("EAGER", Site.subscription("news", Site.durable("shop", "news", spec -> { })));
        assertThat(port.getStatus().get("traits")).doesNotContain("MESSAGE_OUT_OF_REACH");

        site.publish("news", "bad");

        await().untilAsserted(() -> assertThat(port.getStatus().get("traits")).contains("MESSAGE_OUT_OF_REACH"));
    }

    /** @param adaptersOwn properties that keep the port from a connection of its own; may be null */
    private ListenerPortMXBean stoppedByMessage(String adaptersOwn) throws Exception {
        ListenerPortMXBean port = start("EAGER", spec -> {
            spec.setDelegateActivationProperties(adaptersOwn);
            spec.setRequeueConnectionFactory(adaptersOwn == null ? null : "jms/mq");
        });
        site.send("bad");
        await().until(() -> port.getStoppedBy().equals("POISON") && port.getState().equals("STOPPED"));
        return port;
    }

    private static boolean isGoneAfterPoll(ListenerPortMXBean port) {
        port.refreshWatchedQueues(0, 10_000);
        return port.getStatus().get("traits").contains("MESSAGE_GONE");
    }
}
