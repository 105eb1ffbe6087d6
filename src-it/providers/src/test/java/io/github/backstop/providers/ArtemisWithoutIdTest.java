// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ejb.MessageDisposition;
import io.github.backstop.fleet.internal.queues.ContentFilter;
import io.github.backstop.fleet.internal.queues.ScannedMessage;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.TestBean;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Artemis gives no JMSMessageID to a message of a STOMP client, or of a sender that wants none. */
class ArtemisWithoutIdTest extends ArtemisSite {
    private final List<String> calls = new CopyOnWriteArrayList<>();

    private TestBean bean(TestBean.Handler onBad) {
        return TestBean.forgetful("ORDERS", (message, transaction) -> {
            String label = message.getStringProperty(Sample.LABEL);
            calls.add(label);
            if (label.equals("bad")) {
                onBad.handle(message, transaction);
            } else if (label.equals("slow") && Collections.frequency(calls, label) == 1) {
                throw new IllegalArgumentException("not yet");
            }
        });
    }

    private ListenerPortMXBean assertOnlyBadIsMoved(TestBean bean, Consumer<BackstopActivationSpec> values)
            throws Exception {
        send("ORDERS", List.of(Sample.withoutId("bad"), Sample.withoutId("slow"), Samples.stomp("good", "")));
        ListenerPortMXBean port = deploy("ORDERS", bean, values);
        awaitDepth("ORDERS", 0);
        await().until(() -> port.getMoved() == 1);

        assertThat(scan("ORDERS", ContentFilter.NONE)).extracting(ScannedMessage::name)
                .isEqualTo(search("ORDERS", "bad")).hasSize(1);
        assertThat(calls).filteredOn(label -> !label.equals("bad")).containsExactlyInAnyOrder("slow", "slow", "good");
        return port;
    }

    @Test
    void eachIsCountedForItself() throws Exception {
        ListenerPortMXBean port = assertOnlyBadIsMoved(bean(FAILS), spec -> spec.setBackoutThreshold("3"));

        assertThat(Collections.frequency(calls, "bad")).isEqualTo(3);
        assertThat(port.getLastMove()).contains("no stock");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRejectionConcernsOnlyItsMessage(boolean timed) throws Exception {
        assertOnlyBadIsMoved(bean((message, transaction) -> MessageDisposition.reject(message, "no customer")),
                timed ? spec -> retryFor(spec, "600") : spec -> spec.setBackoutThreshold("9"));

        assertThat(calls).containsOnlyOnce("bad");
    }

    @Test
    void aPoisonExceptionConcernsOnlyItsMessage() throws Exception {
        assertOnlyBadIsMoved(bean(FAILS), spec -> {
            retryFor(spec, "600");
            spec.setPoisonExceptions(IllegalStateException.class.getName());
        });

        assertThat(calls).containsOnlyOnce("bad");
    }

    @Test
    void eachHasItsOwnRetryTime() throws Exception {
        assertOnlyBadIsMoved(bean(FAILS), spec -> retryFor(spec, "3"));

        assertThat(Collections.frequency(calls, "bad")).isGreaterThan(1);
    }

    private static void retryFor(BackstopActivationSpec spec, String seconds) {
        spec.setBackoutThreshold("-1");
        spec.setRetryFor(seconds);
    }

    @Test
    void thoseThatOthersPutOnTheBackoutQueueAreListedAndReadButNeverConfused() throws Exception {
        send(BACKOUT, List.of(Sample.withoutId("one"), Sample.withoutId("two"), Sample.text("three")));
        ListenerPortMXBean port = deployStopped("ORDERS", FAILS);

        assertThat(scan("ORDERS", ContentFilter.NONE)).extracting(ScannedMessage::name).hasSize(3)
                .doesNotHaveDuplicates();
        String second = search("ORDERS", "two").get(0);
        assertThat(port.readMessage("BACKOUT", second, 100).getHeaders()).containsEntry(Sample.LABEL, "two");
        assertThatThrownBy(() -> port.handleMessage("delete", "BACKOUT", second, "olga"))
                .hasMessageContaining("without a JMSMessageID");
        assertThat(broker.depth(BACKOUT)).isEqualTo(3);
    }
}
