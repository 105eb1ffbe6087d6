// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.Ports;
import jakarta.resource.ResourceException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port's clock ends with its message, with IBM's client. Two ports on one queue stand for two servers. */
@Tag("client")
@Tag("slow")
class ResentMessageTest extends MoverFixture {

    private static final int AN_HOUR = 3_600_000;

    private ListenerPortMXBean start(String name, int sessions, int delayMillis) throws ResourceException {
        site.time().holdLimits(true);
        return site.start(name, new Service().bean(name), spec -> {
            spec.setRetryFor("900");
            spec.setMaximumSessions(String.valueOf(sessions));
            spec.setRedeliveryDelay(String.valueOf(delayMillis));
            spec.setMaximumRedeliveryDelay(String.valueOf(delayMillis));
        });
    }

    private void failFor(ListenerPortMXBean port, int seconds) {
        long before = port.getRolledBack();
        await().until(() -> port.getRolledBack() > before);
        site.time().skip(Duration.ofSeconds(seconds));
        long after = port.getRolledBack();
        await().until(() -> port.getRolledBack() > after + 2 || site.depth("BOQ") > 0);
        assertThat(site.depth("BOQ")).as("moved").isZero();
    }

    /** Returns the other port, which has moved the message while the first was stopped. */
    private ListenerPortMXBean failAndMoveElsewhere(ListenerPortMXBean first) throws Exception {
        put("Q1", Original.text("bad"));
        failFor(first, 500);
        first.stop();
        Ports.awaitState("first", "STOPPED");
        ListenerPortMXBean other = stoppedPort("Q1");
        // A put-back may still be under way.
        await().ignoreExceptions().until(() -> other.handleMessage("move", "INPUT", ID, "test") != null);
        return other;
    }

    @Test
    void aCountThatHasFallenStartsTheClockAgain() throws Exception {
        ListenerPortMXBean first = start("first", 2, 20);
        failAndMoveElsewhere(first).resendMessage("BACKOUT", ID, "Q1", "test");
        ListenerPortMXBean second = start("second", 2, AN_HOUR);
        await().until(() -> second.getRolledBack() == 1);
        second.stop();

        first.start();

        failFor(first, 500);
    }

    @Test
    void withAThresholdItsAbsenceDoes() throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(5)");
        ListenerPortMXBean first = start("first", 2, 20);
        ListenerPortMXBean other = failAndMoveElsewhere(first);
        first.start();
        for (long round = 1; round <= 12; round++) { // the finder looks around between two messages
            site.send("free");
            await().until(first::getCommitted, Long.valueOf(round)::equals);
            site.time().skip(Duration.ofHours(1));
        }

        other.resendMessage("BACKOUT", ID, "Q1", "test");

        failFor(first, 500);
    }

    @ParameterizedTest
    @ValueSource(strings = {"move", "delete"})
    void removingTheMessageAtWhichThePortWaitsWakesIt(String verb) throws Exception {
        ListenerPortMXBean port = start("port", 1, AN_HOUR);
        put("Q1", Original.text("bad"));
        site.send("one", "two");
        await().until(() -> !port.getNextAttempt().isEmpty());

        port.handleMessage(verb, "INPUT", ID, "test");

        assertThat(port.getWaitingCount()).isZero();
        await().until(() -> port.getCommitted() == 2);
    }
}
