// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Faults of a running port's queue that pass by themselves. */
@Tag("client")
class ChangedQueueTest {

    @ParameterizedTest
    @CsvSource({"NON_ASF, " + CMQC.MQRC_RESOURCE_PROBLEM, "MARKING, " + CMQC.MQRC_CF_STRUC_FAILED})
    void aShortageAtTheQueueManagerIsRetried(Consumers consumer, int reason) throws Exception {
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });
        try (Site site = new Site("DEFINE QLOCAL(Q1)")) {
            site.start("port", bean, consumer.with(spec -> spec.setRecoveryRetries("1000")));

            site.queueManager().faults().fail(Verb.MQGET, "Q1", reason);
            site.send("good");
            Ports.awaitState("port", "RECOVERING");
            site.queueManager().faults().healAll();

            await().until(() -> bean.bodies().contains("good"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"ASF", "NON_ASF", "MARKING"})
    @Tag("slow")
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
            site.awaitEmpty("OLD");

            site.queueManager().mqsc("ALTER QALIAS(Q1) TARGET(NEW) FORCE");
            site.send("bad after", "good");

            site.awaitEmpty("NEW");
            assertThat(bean.bodies()).containsExactly("bad before", "bad after", "bad after", "bad after", "good");
            assertThat(site.bodies("BOQ")).containsExactly("bad before", "bad after");
            await().until(() -> port.getState().equals("STARTED"));
        }
    }
}
