// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.Waits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Artemis's client returns its credits only when half of its window is consumed. A large message that overtakes others
 * in the client's buffer therefore never gets the rest of its body if those hold more than half of the window.
 */
@Tag("providers")
class ArtemisWindowTest extends ArtemisSite {
    private static final Sample URGENT = Sample.bytes("urgent", Sample.noise(2_000_000), 9);

    private final CompletableFuture<Void> sent = new CompletableFuture<>();
    private final TestBean bean = TestBean.forgetful("ORDERS", (message, transaction) -> {
        Waits.join(sent);
        if (message.getStringProperty(Sample.LABEL).equals("poison")) {
            throw new IllegalStateException("no stock");
        }
        Seen.of(message);
    });

    private ListenerPortMXBean deliverUrgentBehindOthers(String adapterProperties) throws Exception {
        ListenerPortMXBean port = deploy("ORDERS", bean,
                spec -> spec.setDelegateProperties(spec.getDelegateProperties() + adapterProperties));
        try {
            Sample.text("busy").sendTo(broker, "ORDERS");
            await().until(() -> port.getActiveSessions() == 1);
            send("ORDERS", Collections.nCopies(8, Sample.bytes("routine", Sample.noise(90_000), 1)));
            URGENT.sendTo(broker, "ORDERS");
            await().until(() -> adapterProperties.isEmpty()
                    || broker.server.locateQueue("ORDERS").getDeliveringCount() == 10);
        } finally {
            sent.complete(null);
        }
        awaitDepth("ORDERS", 0);
        return port;
    }

    @Test
    void byDefaultALargeMessageThatOvertakesOthersArrives() throws Exception {
        assertThat(deliverUrgentBehindOthers("").getRolledBack()).isZero();
    }

    @Test
    void aWindowThatTheUserSetsIsKeptAndHasThatFault() throws Exception {
        assertThat(deliverUrgentBehindOthers(";consumerWindowSize=1048576;callTimeout=3000").getLastFailure())
                .contains("AMQ219028");
    }

    @Test
    void aLargeMessageBesidePoisonNeverFails() throws Exception {
        sent.complete(null);
        ListenerPortMXBean port = deploy("ORDERS", bean, spec -> { });
        Random random = new Random(9);
        int rounds = Integer.getInteger("backstop.rounds", 5);
        for (int round = 0; round < rounds; round++) {
            List<Sample> samples = new ArrayList<>(List.of(Sample.bytes("healthy", Sample.noise(2_000_000))));
            for (int i = 0; i < 13; i++) {
                samples.add(Sample.bytes("poison", new byte[random.nextInt(150_000)], random.nextInt(10)));
            }
            Collections.shuffle(samples, random);
            send("ORDERS", samples);
            awaitDepth("ORDERS", 0);
            awaitDepth(BACKOUT, 13);
            broker.server.locateQueue(BACKOUT).deleteAllReferences();
        }
        await().until(() -> port.getCommitted() == rounds);
        assertThat(port.getRolledBack()).isEqualTo(13L * rounds);
    }
}
