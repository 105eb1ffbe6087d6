// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import java.nio.ByteBuffer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A port that a batch of bad messages has paused finds the good ones, although they are not the newest that it can get.
 * The time stands still, so the test counts the attempts, each of which goes through 100 new messages.
 */
@Tag("adapter")
class BadBatchTest extends MoverFixture {
    private static final int GOOD = 18;
    private static final int USUAL_PRIORITY = 4;

    private ListenerPortMXBean port;
    private int sent;

    @Test
    void withAHigherPriority() throws Exception {
        pauseAt(withOwnIds("bad", 1000, USUAL_PRIORITY), "");

        put("Q1", withOwnIds("good", GOOD, USUAL_PRIORITY + 1));

        assertProcessedWithin(1);
    }

    @Test
    void eachFollowedByThoseOfAnotherSelector() throws Exception {
        pauseAt(withOwnIds("bad", 1000, USUAL_PRIORITY), "JMSPriority = " + USUAL_PRIORITY);

        for (int i = 0; i < GOOD; i++) {
            put("Q1", withOwnIds("good", 1, USUAL_PRIORITY));
            put("Q1", withOwnIds("foreign", 40, USUAL_PRIORITY - 1));
        }

        assertProcessedWithin(7);
    }

    @Test
    void withTheIdOfTheBadOnes() throws Exception {
        pauseAt(withOneId("bad", 600), "");

        put("Q1", withOneId("good", GOOD));

        assertProcessedWithin(3);
    }

    private static Original[] withOneId(String prefix, int count) {
        return Stream.of(Service.numbered(prefix, count)).map(Original::text).toArray(Original[]::new);
    }

    private Original[] withOwnIds(String prefix, int count, int priority) {
        return Stream.of(withOneId(prefix, count)).map(original -> original.with(message -> {
            message.messageId = ByteBuffer.allocate(24).putInt(++sent).array();
            message.priority = priority;
        })).toArray(Original[]::new);
    }

    private void pauseAt(Original[] batch, String selector) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) MSGDLVSQ(" + (selector.isEmpty() ? "PRIORITY" : "FIFO") + ")");
        put("Q1", batch);
        site.time().holdLimits(true);
        site.time().stop();
        port = site.activate("port", bean, spec -> {
            spec.setProfile("production");
            spec.setMaximumSessions("5");
            spec.setMessageSelector(selector);
        });
        awaitPauseOrEnd();
    }

    private void awaitPauseOrEnd() {
        while (!isPausedOrDone()) {
            long before = port.getDelivered();
            await().until(() -> port.getDelivered() > before || isPausedOrDone());
        }
    }

    private boolean isPausedOrDone() {
        return !port.getNextAttempt().isEmpty() || port.getCommitted() == GOOD;
    }

    private void assertProcessedWithin(int attempts) {
        for (int attempt = 0; attempt < attempts && port.getCommitted() < GOOD; attempt++) {
            long before = port.getDelivered();
            port.tryNow("test");
            await().until(() -> port.getDelivered() > before);
            awaitPauseOrEnd();
        }
        assertThat(port.getCommitted()).isEqualTo(GOOD);
        assertThat(site.depth("BOQ")).isZero();
    }
}
