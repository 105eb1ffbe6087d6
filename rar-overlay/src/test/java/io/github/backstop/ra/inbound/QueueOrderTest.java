// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.TestBean;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** One session keeps the order of the queue while it receives directly. */
@Tag("adapter")
class QueueOrderTest extends ReplyingSite {

    @ParameterizedTest
    @EnumSource(names = {"ASF", "MARKING"})
    void aMessageThatWasBackedOutBeforeTheStartIsNotPassed(Consumers consumer) throws Exception {
        site.send(numbered(40));
        site.sendColored("red");
        site.send("last");
        backOut("color = 'red'");
        TestBean bean = bean((message, transaction) -> { });

        ListenerPortMXBean port = start(bean, consumer.with(spec -> { }));

        await().until(() -> port.getCommitted() == 42);
        assertThat(bean.bodies()).startsWith(numbered(40)).endsWith("red", "last");
    }

    @ParameterizedTest
    @CsvSource({"ASF, false", "MARKING, false", "ASF, true"})
    void aFailedMessageIsRetriedBeforeTheNextAndAsOftenAsTheThresholdSays(Consumers consumer, boolean timeout)
            throws Exception {
        TestBean bean = bean((message, transaction) -> {
            if (message.getBody(String.class).equals("50") && timeout) {
                transaction.timeOut();
            } else if (message.getBody(String.class).equals("50")) {
                transaction.setRollbackOnly();
            }
        });
        ListenerPortMXBean port = start(bean, consumer.with(spec -> spec.setMaximumRetries("-1")));

        site.send(numbered(70));

        await().until(() -> port.getCommitted() == 69 && site.bodies("BOQ").size() == 1);
        List<String> expected = new ArrayList<>(List.of(numbered(70)));
        expected.addAll(50, List.of("50", "50"));
        assertThat(bean.bodies()).isEqualTo(expected);
    }
}
