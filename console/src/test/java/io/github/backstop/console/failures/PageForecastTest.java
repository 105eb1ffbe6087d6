// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.status.Condition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The sentence on a port's page is what then happens to a real message. */
class PageForecastTest extends WatchedOrders {

    static Stream<Arguments> rowsOfTheGuide() throws IOException {
        return Pattern.compile("(?m)^\\| (-?\\d+)[^|]*\\| (\\d+)[^|]*\\| (\\w+) \\| ([^|]+) \\| ([^|]+) \\|$")
                .matcher(Files.readString(Path.of("../docs/guide/failures.md"))).results()
                .map(row -> Arguments.of(row.group(1), row.group(2), row.group(3), row.group(4), row.group(5)));
    }

    private void start(String queue, String settings) throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) " + queue);
        deploy(settings);
        awaitCondition(Condition.STARTED);
    }

    private void awaitPage(String... parts) {
        await().untilAsserted(() -> assertThat(console.page(PORT)).contains(parts));
    }

    private int depth(String queue) {
        return queueManager.queue(queue).depth();
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("rowsOfTheGuide")
    void withCounts(int retries, int threshold, String deliveries, String message, String itsPort) throws Exception {
        start("BOTHRESH(" + threshold + ")", "maximumRetries=" + retries);
        String after = " after " + deliveries + (deliveries.equals("1") ? " delivery" : " deliveries");
        boolean stays = message.equals("stays on the queue");
        awaitPage("<dt>Maximum retries</dt><dd>" + (retries < 0 ? "No limit" : retries),
                "<dt>BOTHRESH</dt><dd>" + threshold, switch (itsPort) {
                    case "stops" -> "The port stops" + after + " (Maximum retries). The message "
                            + (stays ? "stays on ORDERS." : "is moved to BOQ at the next start.");
                    case "goes on" -> "The message would be moved to BOQ" + after + " (BOTHRESH). The port goes on.";
                    default -> "The message would be delivered again for ever, and stay on ORDERS.";
                });

        send("poison");

        if (itsPort.equals("stops")) {
            awaitCondition(Condition.STOPPED);
            assertThat(depth("BOQ")).isZero();
            if (!stays) {
                port.start();
            }
        }
        await().until(() -> deliveries.equals("endless") ? port.getDelivered() > 20 : stays || depth("BOQ") == 1);
        if (!deliveries.equals("endless")) {
            assertThat(port.getDelivered()).isEqualTo(Long.parseLong(deliveries));
        }
        assertThat(port.getState()).isEqualTo(itsPort.equals("stops") && stays ? "STOPPED" : "STARTED");
        await().until(() -> port.getMoved() == depth("BOQ"));
    }

    @Tag("console")
    @ParameterizedTest
    @CsvSource({"0, keepOrder=false, false", "0, '', true", "3, '', false"})
    void withTime(int threshold, String settings, boolean ordered) throws Exception {
        start("BOTHRESH(" + threshold + ")", "retryFor=120 " + settings);
        awaitPage("<dt>Retry time</dt><dd>2 minutes<", "<dt>Order</dt><dd>" + (ordered ? "Kept" : "Not kept"),
                "The message would be moved to BOQ after failing for 2 minutes (retryFor)"
                        + (ordered ? ", unless the next one fails too. The messages behind it stay queued until then."
                                : ". Other messages pass it meanwhile."));
        Instant due = time.clock().instant().plusSeconds(120);

        send("poison", "good");

        await().until(() -> port.getRolledBack() > 0);
        passUntil(() -> port.getCommitted() == 1);
        assertThat(time.clock().instant().isAfter(due)).isEqualTo(ordered);
        passUntil(() -> depth("BOQ") == 1);
        assertThat(time.clock().instant()).isAfter(due);
    }

    @Test
    void withoutItsBackoutQueueTheMessageIsDeadLettered() throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(DLQ)\nALTER QMGR DEADQ(DLQ)");
        send("poison", "poison");
        start("BOTHRESH(1) BOQNAME(NONE)", "maximumRetries=5 engine=IBM");

        awaitPage("dead-lettered to DLQ after 1 delivery (BOTHRESH)", "<dt>Reached BOTHRESH</dt><dd>2<");
        await().until(() -> depth("DLQ") == 2);
    }

    @Tag("slow")
    @Test
    void anAlteredQueueShowsBothValuesUntilAMessageFails() throws Exception {
        start("BOTHRESH(2)", "maximumRetries=5");
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(4)");
        awaitPage("<dd>4, was 2<", "The port takes the new values when a message fails.");

        send("poison");

        await().until(() -> depth("BOQ") == 1);
        assertThat(port.getDelivered()).isEqualTo(4);
        awaitPage("<dt>BOTHRESH</dt><dd>4<");
    }

    @Tag("slow")
    @Test
    void withIbmsEngineItShowsThemUntilTheyAreApplied() throws Exception {
        start("BOTHRESH(2)", "maximumRetries=5 engine=IBM");
        send("poison");
        await().until(() -> depth("BOQ") == 1);
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(4)");

        awaitPage("<dd>4, was 2<", "may still apply: The message would be moved to BOQ after 2 deliveries",
                "data-action=\"apply\"");
        assertThat(command("show", PORT)).contains(
                "onFailure.outcome: The message would be moved to BOQ after 4 deliveries",
                "onFailure.thresholdAtStart: 2");
        send("poison");
        await().until(() -> depth("BOQ") == 2);
        assertThat(port.getDelivered()).isEqualTo(2 + 2);

        assertThat(console.send("POST /apply-settings?port=" + PORT)).startsWith("200");
        awaitPage("<dt>BOTHRESH</dt><dd>4<");
        send("poison");
        await().until(() -> depth("BOQ") == 3);
        assertThat(port.getDelivered()).isEqualTo(2 + 2 + 4);
    }

    @Tag("slow")
    @Test
    void aSilentQueueManagerLeavesWhatThePortKnows() throws Exception {
        start("BOTHRESH(2)", "maximumRetries=5");
        silenceNetwork();

        assertThat(port.forecast(0).outcome()).contains("moved to BOQ after 2 deliveries");
    }

    @Tag("slow")
    @Test
    void aSubscriptionsThresholdIsNotPassedOffAsZero() throws Exception {
        deploy("queueName= destinationType=jakarta.jms.Topic destination=news initialState=STOPPED");
        awaitCondition(Condition.STOPPED);

        assertThat(console.page(PORT)).contains("is lost with its non-durable", "BOTHRESH is not known")
                .doesNotContain("<dt>BOTHRESH", "Reached");
    }
}
