// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static io.github.backstop.ra.inbound.Consumers.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.TestBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An administrator points a running port's alias at another queue. */
@Tag("client")
class ChangedQueueTest {

    @ParameterizedTest
    @EnumSource
    void thePortReadsTheNewQueueWithItsThreshold(Consumers consumer) throws Exception {
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
            if (message.getBody(String.class).startsWith("bad")) {
                transaction.setRollbackOnly();
            }
        });
        try (Site site = new Site("""
                DEFINE QLOCAL(BOQ)
                DEFINE QLOCAL(OLD) BOTHRESH(1) BOQNAME(BOQ)
                DEFINE QLOCAL(NEW) BOTHRESH(3) BOQNAME(BOQ)
                DEFINE QALIAS(Q1) TARGET(OLD)""")) {
            ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> spec.setMaximumRetries("-1")));
            site.send("bad before");
            soon().until(() -> site.depth("OLD") == 0);

            site.queueManager().mqsc("ALTER QALIAS(Q1) TARGET(NEW) FORCE");
            site.send("bad after", "good");

            soon().until(() -> site.depth("NEW") == 0);
            assertThat(bean.bodies()).containsExactly("bad before", "bad after", "bad after", "bad after", "good");
            assertThat(site.bodies("BOQ")).containsExactly("bad before", "bad after");
            soon().until(() -> port.getState().equals("STARTED"));
        }
    }
}
