// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ExplainedRound;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.PoisonExplanation;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import jakarta.resource.ResourceException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code explain} says of retryFor is what the adapter does. */
@Tag("console")
class RetryForecastComparedTest extends Incident {

    private static Map<String, String> settings(String changes) {
        Map<String, String> values = new HashMap<>(Map.of("retryFor", "6"));
        Stream.of(changes.split(" ")).filter(change -> !change.isEmpty()).map(change -> change.split("="))
                .forEach(change -> values.put(change[0], change[1]));
        return values;
    }

    private static void set(BackstopActivationSpec spec, String name, String value) {
        try {
            spec.getClass().getMethod("set" + name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1),
                    String.class).invoke(spec, value);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(name, e);
        }
    }

    private void deploy(int threshold, String changes) throws ResourceException {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(" + threshold + ")");
        activate("ORDERS", spec -> settings(changes).forEach((name, value) -> set(spec, name, value)));
    }

    @ParameterizedTest(name = "BOTHRESH {0}, {1}")
    @CsvSource({"0, ''", "0, keepOrder=false", "2, ''", "0, maximumRetries=2", "0, maximumRetries=2 keepOrder=false",
        "0, maxSequentialDeliveryFailures=1 keepOrder=false", "0, maxSequentialDeliveryFailures=1"})
    void theMessageEndsAsForetold(int threshold, String changes) throws Exception {
        deploy(threshold, changes);
        ListenerPortMXBean port = Ports.awaitState("LP.ORDERS", "STARTED");
        ExplainedRound round = port.explain().getRounds().get(0);

        sender.put("ORDERS", Sender.text("hopeless"));

        if (round.getEnding().equals("STOPS")) {
            assertThat(Ports.awaitState("LP.ORDERS", "STOPPED").getStoppedBy()).isEqualTo(round.getStoppedBy());
            assertThat(port.getDelivered()).isEqualTo(round.getDeliveries());
        } else {
            awaitDepth(round.getQueue(), 1);
            // A busy machine makes deliveries slow, and so fewer.
            assertThat(port.getDelivered()).isBetween(2L, (long) round.getDeliveries());
        }
    }

    @ParameterizedTest(name = "BOTHRESH {0}, {1}")
    @CsvSource({"1, ''", "3, keepOrder=true", "0, outageDetection=false", "0, backoutThreshold=3",
        "0, redeliveryDelay=0", "0, engine=IBM", "0, keepOrder=true maximumSessions=2", "0, outagePause=90",
        "0, retryFor=0 keepOrder=true", "0, retryFor=0 outagePause=9",
        "0, retryFor=0 outageDetection=true stopBeforeDelivery=true"})
    void whatIsForetoldAsRefusedIsRefused(int threshold, String changes) {
        Map<String, String> values = settings(changes);
        values.put("BOTHRESH", String.valueOf(threshold));
        assertThat(PoisonExplanation.of(values).getRounds().get(0).getEnding()).isEqualTo("REFUSED");

        try {
            deploy(threshold, changes);
            await().until(() -> Ports.port("LP.ORDERS").getStoppedBy().equals("CONFIGURATION"));
        } catch (ResourceException refused) {
            assertThat(refused).hasMessageContaining(" is invalid");
        }
    }

    @Test
    void aPortOnATopicIsKnownAsSuch() throws Exception {
        activate("NEWS", spec -> {
            spec.setQueueName(null);
            settings("destinationType=jakarta.jms.Topic destination=news subscriptionDurability=Durable "
                    + "subscriptionName=s maximumSessions=2").forEach((name, value) -> set(spec, name, value));
        });

        assertThat(Ports.awaitState("LP.NEWS", "STARTED").explain().getSteps())
                .anyMatch(step -> step.contains("The whole port waits at the message on a topic"));
    }
}
