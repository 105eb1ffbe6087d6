// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.TestBean;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JMSXDeliveryCount that a bean sees after a put-back. */
@Tag("client")
@Tag("slow")
class PutBackCountTest extends IbmSite {
    private final List<Integer> counts = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @CsvSource({"false, 0, 3", "true, 0, 3", "false, 900, 6"})
    void aBeanThatGivesUpAtACountReachesIt(boolean wrapped, int retryFor, int last) throws Exception {
        queues("BOTHRESH(3)");
        site.send("order");
        ListenerPortMXBean port = site.activate(PORT, TestBean.transacted("bean", (message, transaction) -> {
            counts.add(message.getIntProperty("JMSXDeliveryCount"));
            if (!counts.contains(last)) {
                throw Service.UNKNOWN;
            }
        }), spec -> {
            if (wrapped) {
                behind("").accept(spec);
            }
            spec.setMaximumRetries("-1");
            spec.setOutageDetection("true");
            spec.setRetryFor(String.valueOf(retryFor));
            spec.setRedeliveryDelay(retryFor == 0 ? "" : "1");
        });

        await().until(() -> port.getCommitted() == 1);
        assertThat(counts).isEqualTo(List.of(1, 2, 3, 4, 5, 6).subList(0, last));
        assertThat(site.depth("BOQ")).isZero();
    }

    @Test
    void theFailuresOfAnOutageAreLeftOut() throws Exception {
        queues("BOTHRESH(3)");
        site.send("order");
        ListenerPortMXBean port = site.activate(PORT, TestBean.transacted("bean", (message, transaction) -> {
            counts.add(message.getIntProperty("JMSXDeliveryCount"));
            if (counts.size() < 3) {
                throw Service.REFUSED;
            }
        }), spec -> {
            spec.setMaximumRetries("-1");
            spec.setOutageDetection("true");
            spec.setOutagePause("1");
            spec.setOutagePauseLimit("1");
        });

        await().until(() -> port.getCommitted() == 1);
        assertThat(counts).containsExactly(1, 1, 1);
    }
}
