// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import jakarta.resource.ResourceException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A port with retryFor and a selector, on a queue that also holds other consumers' messages. */
@Tag("adapter")
class SharedQueueRetriesTest extends IbmSite {

    private ListenerPortMXBean select(String name, String selector) throws ResourceException {
        return site.start(name, service.bean(name), spec -> {
            spec.setRetryFor("900");
            spec.setKeepOrder("false");
            spec.setRedeliveryDelay("600000");
            spec.setMessageSelector(selector);
        });
    }

    @Test
    void unreadableMessagesHideNoGoodOne() throws Exception {
        queues("BOTHRESH(0)");
        site.sendColored("foreign");
        Original[] unreadable = {Original.jms(273, "<Exp></Exp>"), Original.of("MQSTR", 273, 4711, new byte[] {'a'}),
            Original.of("MQHRF2", 273, 819, new byte[0])};
        for (String good : new String[] {"a", "b"}) {
            Consumers.put(site, unreadable);
            site.send(good);
        }
        Consumers.put(site, unreadable);

        select(PORT, "color IS NULL");

        assertProcessedOnce("a", "b");
        await().until(() -> site.queue("BOQ").isSettledAt(9) && site.queue("Q1").isSettledAt(1));
        assertThat(site.backoutCounts("Q1")).containsExactly(0);
    }

    @Test
    void anotherPortsFailuresAreNotListed() throws Exception {
        queues("BOTHRESH(0)");
        ListenerPortMXBean other = select("other", "color IS NOT NULL");
        site.sendColored("bad1", "bad2");
        await().until(() -> other.getWaitingCount() == 2 && other.getActiveSessions() == 0);
        site.send("good");

        ListenerPortMXBean port = select(PORT, "color IS NULL");
        assertProcessedOnce("good");
        site.send("later");

        assertProcessedOnce("good", "later");
        assertThat(port.getWaitingCount()).isZero();
    }
}
