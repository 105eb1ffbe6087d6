// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestTransaction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bean returns without its transaction, which the server then never ends. */
class LostTransactionTest extends ReplyingSite {

    @AutoClose
    private final AdapterLog log = new AdapterLog();
    private volatile TestTransaction lost;

    @ParameterizedTest
    @CsvSource({"ASF, 1, true, 1", "ASF, 1, false, 1", "MARKING, 1, true, 1", "NON_ASF, 1, false, 1",
        "ASF, 10, false, 0", "MARKING, 10, true, 0"})
    void theMessageReturnsInItsOrderAndItsReplyIsUndone(Consumers consumer, String batch, boolean throwing,
                                                        int failures) throws Exception {
        site.send(numbered(3));
        TestBean bean = bean((message, transaction) -> {
            reply("OUT", message.getBody(String.class));
            if (message.getBody(String.class).equals("1") && !message.getJMSRedelivered()) {
                lost = transaction;
                transaction.lose();
                if (throwing) {
                    throw new IllegalStateException("the inner transaction has failed");
                }
            }
        });

        ListenerPortMXBean port = site.activate("port", bean, consumer.with(spec -> {
            spec.setMaximumRetries("2");
            spec.setMaximumMessages(batch);
        }));
        await().until(() -> port.getCommitted() == 3);

        assertThatIllegalStateException().as("a late commit").isThrownBy(lost::commitAll);
        assertThat(site.bodies("OUT")).containsExactly(numbered(3));
        assertThat(site.depth("Q1")).isZero();
        assertThat(port.getRolledBack()).isEqualTo(failures);
        assertThat(port.getCondition()).isEqualTo("STARTED");
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP6201W")).hasSize(1);
    }
}
