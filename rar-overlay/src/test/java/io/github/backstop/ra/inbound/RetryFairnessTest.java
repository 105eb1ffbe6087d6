// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenWaitingMessage;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.Waits;
import jakarta.resource.ResourceException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Good messages beside batches, mixed causes and other servers, with IBM's client. A slow bean moves the clock. */
@Tag("adapter")
class RetryFairnessTest {

    private static final Duration SHORT = Duration.ofMillis(20);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration HOUR = Duration.ofHours(1);

    private final Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ)");
    private final Service service = new Service();
    private final CompletableFuture<Void> unblock = new CompletableFuture<>();

    @AfterEach
    void close() {
        unblock.complete(null);
        site.close();
    }

    private ListenerPortMXBean start(TestBean bean, int sessions, Duration delay, String selector)
            throws ResourceException {
        site.time().holdLimits(true);
        return site.start(bean.getActivationName(), bean, spec -> {
            spec.setRetryFor("1800");
            spec.setKeepOrder("false");
            spec.setMaximumSessions(String.valueOf(sessions));
            spec.setMessageSelector(selector);
            spec.setRedeliveryDelay(String.valueOf(delay.toMillis()));
            spec.setMaximumRedeliveryDelay(String.valueOf(delay.toMillis()));
        });
    }

    /** Another server rolls each message back once, and ends. */
    private void failElsewhere(String... colors) throws Exception {
        ListenerPortMXBean other = start(TestBean.transacted("other", (message, transaction) -> {
            throw Service.UNKNOWN;
        }), 1, HOUR, "");
        site.sendColored(colors);
        await().until(() -> other.getRolledBack() == colors.length);
        other.stop();
        Ports.awaitState("other", "STOPPED");
    }

    /** The time stands still, so a pause would never end. */
    @Test
    void goodMessagesBehindABadBatchNeedNoPause() throws Exception {
        ListenerPortMXBean port = start(service.bean("port"), 4, HOUR, "");
        service.call = () -> Waits.join(unblock);
        site.send(Service.numbered("bad", 420));
        site.send(Service.numbered("free", 3));
        site.time().stop();

        unblock.complete(null);

        for (long failures = 60; failures <= 420; failures += 60) {
            long least = failures;
            await().until(() -> port.getRolledBack() >= least || port.getOutages() > 0);
        }
        assertThat(port.getOutages()).isZero();
        await().until(() -> port.getCommitted() == 3);
        assertThat(site.depth("BOQ")).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "color <> 'foreign'"})
    void inheritedMessagesAreListedAndAnOperatorCanRetryOrMoveThem(String selector) throws Exception {
        failElsewhere("good", "foreign", "unwanted", "bad");
        int listed = selector.isEmpty() ? 4 : 3;
        TestBean bean = service.bean("port");
        ListenerPortMXBean port = start(bean, 2, HOUR, selector);
        await().until(() -> port.getWaitingCount() == listed);
        List<OpenWaitingMessage> inherited = port.getWaitingMessages();
        assertThat(inherited).allMatch(one -> one.getFailures() == 0 && one.getCause().startsWith("inherited"));

        port.retryWaiting(inherited.get(0).getMessageId(), "test");
        port.moveWaiting(inherited.get(listed - 2).getMessageId(), "test");
        await().until(() -> port.getCommitted() == 1 && port.getWaitingCount() == listed - 2);
        site.time().skip(Duration.ofSeconds(2000)); // more than retryFor
        assertThat(port.getFailingCount()).isZero();
        port.retryWaiting(inherited.get(listed - 1).getMessageId(), "test");

        await().untilAsserted(() -> assertThat(port.getWaitingMessages()).hasSize(listed - 2)
                .anyMatch(one -> one.getFailures() == 1 && one.getFailedSeconds() == 0));
        assertThat(bean.bodies()).containsExactly("good", "bad");
        assertThat(site.bodies("BOQ")).containsExactly("unwanted");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFirstRetryGoesAheadOfPoisonThatHasFailedOften(boolean failedElsewhere) throws Exception {
        AtomicInteger timeouts = new AtomicInteger();
        CompletableFuture<Integer> timeoutsBeforeSuccess = new CompletableFuture<>();
        start(TestBean.transacted("port", (message, transaction) -> {
            if (message.getBody(String.class).equals("good") && message.getJMSRedelivered()) {
                timeoutsBeforeSuccess.complete(timeouts.get());
                return;
            } else if (timeouts.incrementAndGet() == 12) {
                Waits.join(unblock);
            }
            site.time().skip(TIMEOUT);
            throw Service.UNKNOWN;
        }), 1, SHORT, "");
        site.send(Service.numbered("poison", 3));
        await().until(() -> timeouts.get() == 12);
        if (failedElsewhere) {
            site.queueManager().mqsc("ALTER QMGR MARKINT(1)"); // the skipped time does not end the other's mark
            failElsewhere("good");
        } else {
            site.send("good");
        }

        unblock.complete(null);

        await().until(timeoutsBeforeSuccess::isDone);
        assertThat(timeoutsBeforeSuccess.get() - 12).isLessThanOrEqualTo(3);
    }

    @Test
    void aPassingFailureDoesNotGiveAllSessionsToSlowPoison() throws Exception {
        AtomicInteger slowRetries = new AtomicInteger();
        ListenerPortMXBean port = start(TestBean.transacted("port", (message, transaction) -> {
            String body = message.getBody(String.class);
            if (!message.getJMSRedelivered() && !body.startsWith("free")) {
                site.time().skip(body.equals("lock") ? Duration.ZERO : TIMEOUT);
                throw Service.UNKNOWN;
            } else if (body.startsWith("slow")) {
                slowRetries.incrementAndGet();
                Waits.join(unblock);
            }
        }), 4, HOUR, "");
        site.send("lock");
        await().until(() -> port.getWaitingCount() == 1);
        port.retryWaiting(port.getWaitingMessages().get(0).getMessageId(), "test");
        site.send(Service.numbered("slow", 3));
        await().until(() -> port.getCommitted() == 1 && port.getRolledBack() == 4);
        site.send("free"); // by its delivery the browser has seen the rollbacks
        await().until(() -> port.getCommitted() == 2);

        site.time().skip(HOUR.multipliedBy(2));
        site.send(Service.numbered("free", 20));

        await().until(() -> port.getCommitted() == 22 && slowRetries.get() >= 2);
        assertThat(slowRetries).hasValue(2);
    }

    @Test
    void newMessagesKeepTheirShareWhileRetriesSucceed() throws Exception {
        TestBean bean = TestBean.transacted("port", (message, transaction) -> {
            if (message.getJMSRedelivered()) {
                Waits.join(unblock);
            } else if (message.getBody(String.class).startsWith("r")) {
                throw Service.UNKNOWN;
            }
            site.time().skip(Duration.ofSeconds(1));
        });
        ListenerPortMXBean port = start(bean, 1, SHORT, "");
        site.time().stop();
        site.send("r0", "r1", "r2", "+");
        await().until(() -> bean.bodies().size() == 5);
        site.send(Collections.nCopies(12, "+").toArray(String[]::new));

        unblock.complete(null);

        await().until(() -> port.getCommitted() == 16);
        assertThat(String.join("", bean.bodies())).matches("r0r1r2\\+(r.\\+{3,}){3}");
    }

    @Test
    void aMessageThatAnotherServerHasProcessedDoesNotKeepFailing() throws Exception {
        TestBean bean = TestBean.transacted("port", (message, transaction) -> {
            if (message.getBody(String.class).equals("once")) {
                site.time().skip(Duration.ofSeconds(60));
                throw Service.UNKNOWN;
            }
            Waits.join(unblock);
        });
        ListenerPortMXBean port = start(bean, 1, SHORT, "");
        site.time().stop();
        site.send("once", "busy");
        await().until(() -> bean.bodies().contains("busy"));
        assertThat(site.receive("Q1").getBody(String.class)).isEqualTo("once");

        site.time().skip(Duration.ofSeconds(80));

        assertThat(port.getFailingCount()).isZero();
        unblock.complete(null);
        await().until(() -> port.getWaitingCount() == 0);
    }
}
