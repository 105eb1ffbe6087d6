// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import jakarta.jms.JMSException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The bean's connection breaks while the port's does not. That is an outage, although no exception says so. */
@Tag("client")
@Tag("slow")
class LostPooledConnectionTest extends ReplyingSite {

    enum Cut { BEFORE_A_SEND_WHOSE_EXCEPTION_IS_CAUGHT, BEFORE_THE_END, BEFORE_THE_PREPARE }

    @ParameterizedTest
    @EnumSource
    void theFailureDoesNotCountAgainstTheMessage(Cut cut) throws Exception {
        try (Wire pooled = new Wire(site.queueManager().port())) {
            managed.setPort(String.valueOf(pooled.port()));
            AtomicBoolean first = new AtomicBoolean(true);
            TestBean bean = bean((message, transaction) -> {
                Runnable breaking = first.getAndSet(false) ? pooled::cut : () -> { };
                try {
                    reply("OUT", "reply", cut == Cut.BEFORE_A_SEND_WHOSE_EXCEPTION_IS_CAUGHT ? breaking : () -> { });
                } catch (JMSException e) {
                    transaction.setRollbackOnly();
                }
                if (cut == Cut.BEFORE_THE_END) {
                    breaking.run();
                } else if (cut == Cut.BEFORE_THE_PREPARE) {
                    transaction.afterEnd(breaking);
                }
            });
            ListenerPortMXBean port = start(bean, spec -> {
                spec.setOutageDetection("true");
                spec.setOutagePause("1");
                spec.setMaximumRetries("5");
            });

            site.send("good");

            await().until(() -> port.getCommitted() == 1);
            assertThat(port.getOutages()).isEqualTo(1);
            await().until(() -> site.queue("OUT").isSettledAt(1));
            assertThat(site.depth("BOQ")).isZero();
        }
    }
}
