// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.journal.JournalQueue;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.TestBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An operator's action leaves a copy with a new id. The journal must hear of its commit, to end the history. */
@Tag("providers")
class ArtemisHistoryTest extends ArtemisSite {

    private final JournalQueue journal = new JournalQueue(ManagementFactory.getPlatformMBeanServer());
    private final AtomicBoolean fixed = new AtomicBoolean();

    @ParameterizedTest
    @CsvSource({"skip, INPUT, 5, 1", "resend, BACKOUT, 1, -1"})
    void alsoOnAServerThatHasNotSeenTheAction(String verb, String place, String threshold, String retries)
            throws Exception {
        ListenerPortMXBean port = deploy("ORDERS", TestBean.forgetful("ORDERS", (message, transaction) -> {
            if (!fixed.get()) {
                throw new IllegalStateException("no stock");
            }
        }), spec -> {
            spec.setBackoutThreshold(threshold);
            spec.setMaximumRetries(retries);
        });
        Sample.text("order").sendTo(broker, "ORDERS");
        await().until(() -> port.getMoved() == 1 || port.getStoppedBy().equals("POISON"));
        port.stop();
        String id = await().until(() -> port.browseMessages(place, 1), found -> !found.isEmpty()).get(0).getMessageId();
        port.handleMessage(verb, place, id, "olga");
        String copy = port.browseMessages("INPUT", 1).get(0).getMessageId();

        // Another server, or this one after a restart, has never heard of the copy's id.
        journal.early().release();
        journal.failed().clear();
        journal.take(JournalQueue.CAPACITY);
        fixed.set(true);
        port.start();

        List<List<String>> entries = new ArrayList<>();
        await().untilAsserted(() -> {
            entries.addAll(journal.take(JournalQueue.CAPACITY));
            assertThat(entries).anySatisfy(entry -> assertThat(entry).startsWith("kind", "COMMIT")
                    .containsSequence("messageId", copy).containsSequence("copy", "true"));
        });
    }
}
