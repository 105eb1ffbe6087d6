// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.Waits;
import jakarta.resource.ResourceException;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retries leave sessions and time for new messages, with IBM's client. */
@Tag("client")
@Tag("slow")
class RetryShareTest {

    private final Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ)");
    private final CompletableFuture<Void> unblock = new CompletableFuture<>();

    @AfterEach
    void close() {
        unblock.complete(null);
        site.close();
    }

    private ListenerPortMXBean start(TestBean bean, int sessions, String selector) throws ResourceException {
        site.time().holdLimits(true);
        return site.start("port", bean, spec -> {
            spec.setRetryFor("900");
            spec.setKeepOrder("false");
            spec.setMaximumSessions(String.valueOf(sessions));
            spec.setMessageSelector(selector);
            spec.setRedeliveryDelay("20");
            spec.setMaximumRedeliveryDelay("20");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "absent IS NULL"})
    void slowRetriesHoldHalfOfTheSessions(String selector) throws Exception {
        AtomicInteger retries = new AtomicInteger();
        ListenerPortMXBean port = start(TestBean.transacted("bean", (message, transaction) -> {
            if (message.getJMSRedelivered()) {
                retries.incrementAndGet();
                Waits.join(unblock);
            } else if (message.getBody(String.class).startsWith("slow")) {
                throw Service.UNKNOWN;
            }
        }), 4, selector);
        site.send(Service.numbered("slow", 4));
        await().until(() -> port.getRolledBack() == 4 && retries.get() >= 2);
        site.time().skip(Duration.ofSeconds(1));

        site.send(Service.numbered("free", 20));

        await().until(() -> port.getCommitted() == 20);
        assertThat(retries).hasValue(2);
        unblock.complete(null);
        await().until(() -> port.getCommitted() == 24);
    }

    /** Only the bean moves the clock, so the last retry shows that an idle port does not wait for its budget. */
    @ParameterizedTest
    @ValueSource(strings = {"", "absent IS NULL"})
    void theOnlySessionGivesThemAFifthOfItsTime(String selector) throws Exception {
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
            boolean slow = message.getBody(String.class).equals("slow");
            site.time().skip(Duration.ofSeconds(slow ? 3 : 1));
            if (slow) {
                throw Service.UNKNOWN;
            }
        });
        start(bean, 1, selector);
        site.time().stop();

        site.send(Stream.concat(Stream.of("slow"), Collections.nCopies(32, "+").stream()).toArray(String[]::new));

        await().untilAsserted(() -> assertThat(String.join("", bean.bodies()))
                .matches("slow\\++slow(\\+{12}slow){2}\\+{1,7}slow"));
    }

    @Test
    void afterALostConnectionAMessageWaitsUntilTheBeanHasReturned() throws Exception {
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> Waits.join(unblock));
        ListenerPortMXBean port = site.start("port", bean, spec -> {
            spec.setRetryFor("900");
            spec.setMaximumSessions("3");
            spec.setMaximumRedeliveryDelay("1000");
            spec.setDrainTimeout("0");
        });
        site.send("slow");
        await().until(() -> port.getDelivered() == 1);

        site.queueManager().mqsc("STOP CHANNEL(SYSTEM.DEF.SVRCONN) MODE(FORCE) STATUS(INACTIVE)");
        await().until(() -> port.getWaitingCount() == 1 || port.getDelivered() > 1);
        assertThat(bean.bodies()).containsExactly("slow");

        unblock.complete(null);
        await().until(() -> port.getCommitted() == 1 && site.depth("Q1") == 0);
    }

    @Test
    void aMessageThatIsStillInTheBeanTakesNoSecondSessionAndIsMovedInTheEnd() throws Exception {
        TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
            if (message.getBody(String.class).equals("hangs")) {
                transaction.timeOut();
                Waits.join(unblock);
            }
        });
        ListenerPortMXBean port = start(bean, 3, "");
        site.send("hangs");
        await().until(() -> site.backoutCounts("Q1").stream().anyMatch(count -> count > 3));
        site.send("free");
        await().until(() -> port.getCommitted() == 1);

        site.time().skip(Duration.ofSeconds(900));

        await().untilAsserted(() -> assertThat(port.getLastMove()).contains("retryFor", "transaction timeout"));
        assertThat(site.bodies("BOQ")).containsExactly("hangs");
        assertThat(bean.bodies()).containsExactly("hangs", "free");
    }
}
