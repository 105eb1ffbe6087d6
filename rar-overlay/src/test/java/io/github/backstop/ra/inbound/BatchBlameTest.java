// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestTransaction;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** As with JPA, a bad message fails the next one of its transaction, or else the commit. */
@Tag("adapter")
class BatchBlameTest extends ReplyingSite {

    private volatile TestTransaction spoiled;
    private volatile String badId;

    private TestBean failingLate(String bad) {
        return bean((message, transaction) -> {
            write(message.getBody(String.class), transaction);
            if (transaction.equals(spoiled)) {
                throw new IllegalArgumentException("the row of another message");
            } else if (message.getBody(String.class).equals(bad)) {
                spoiled = transaction;
                badId = message.getJMSMessageID();
                transaction.beforeCompletion(transaction::setRollbackOnly);
            }
        });
    }

    private ListenerPortMXBean batches(TestBean bean, int threshold, Consumer<BackstopActivationSpec> values)
            throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(" + threshold + ")");
        site.send(numbered(4));
        return site.activate("port", bean, values.andThen(spec -> spec.setMaximumMessages("10")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1", "2", "3"})
    void aListedExceptionMovesNoNeighbour(String bad) throws Exception {
        batches(failingLate(bad), 3, spec -> {
            spec.setMaximumRetries("-1");
            spec.setPoisonExceptions(IllegalArgumentException.class.getName());
        });

        await().until(() -> site.depth("Q1") == 0 && rows.size() + site.bodies("BOQ").size() == 4);

        assertThat(site.bodies("BOQ")).containsExactly(bad);
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "1, 2", "2, 2", "3, 3"})
    void thePortStopsAtTheMessageThatFailsAlone(String retries, int deliveries) throws Exception {
        TestBean bean = failingLate("1");
        ListenerPortMXBean port = batches(bean, 0, spec -> spec.setMaximumRetries(retries));

        await().until(() -> port.getStoppedBy().equals("POISON") && port.getState().equals("STOPPED"));

        assertThat(port.getLastFailedMessageId()).isEqualTo(badId);
        assertThat(bean.bodies()).filteredOn("1"::equals).hasSize(deliveries);
        assertThat(site.bodies("Q1")).containsExactly("1", "2", "3");
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, false", "2, true", "3, true"})
    void theBatchIsOneOfTheDeliveriesThatTheThresholdAllows(int threshold, String outageDetection) throws Exception {
        TestBean bean = bean((message, transaction) -> {
            write(message.getBody(String.class), transaction);
            if (message.getBody(String.class).equals("2")) {
                throw new NumberFormatException("poison");
            }
        });
        batches(bean, threshold, spec -> {
            spec.setMaximumRetries("-1");
            spec.setOutageDetection(outageDetection);
        });

        await().until(() -> rows.size() == 3 && site.bodies("BOQ").size() == 1);

        assertThat(bean.bodies()).filteredOn("2"::equals).hasSize(threshold);
        assertThat(rows).containsExactly("0", "1", "3");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "2, false", "3, false"})
    void withRetryForOnlyTheBadMessageIsMoved(int threshold, String keepOrder) throws Exception {
        batches(failingLate("1"), threshold, spec -> {
            spec.setRetryFor("1");
            spec.setRedeliveryDelay("100");
            spec.setKeepOrder(keepOrder);
        });

        await().until(() -> site.depth("Q1") == 0 && rows.size() + site.bodies("BOQ").size() == 4);

        assertThat(site.bodies("BOQ")).containsExactly("1");
    }
}
