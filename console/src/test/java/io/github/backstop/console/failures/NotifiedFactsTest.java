// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a real port knows of its exception and of its messages' expiry reaches the chat. */
@Tag("console")
class NotifiedFactsTest extends WatchedOrders {
    private static final int TEN_MINUTES_IN_TENTHS = 6000;

    private String awaitText(String status) {
        passUntil(() -> chat.events().stream().anyMatch(event -> event.contains(status)));
        return chat.accepted.get(chat.accepted.size() - 1).getString("text");
    }

    @ParameterizedTest
    @CsvSource({"profile=production, 1", FLOW + ", 1", FLOW + ", 6", "maximumRetries=2, 1"})
    void theClassWithoutItsText(String settings, int messages) throws Exception {
        deploy(settings, Collections.nCopies(messages, "bad").toArray(String[]::new));

        assertThat(awaitText("firing")).contains("The exception is java.io.IOException.")
                .startsWith("Port LP.ORDERS (reads ORDERS): ").doesNotContain("exchange rate", "expire while");
    }

    @ParameterizedTest
    @CsvSource({"profile=production, 2", FLOW + ", 1", FLOW + ", 6"})
    void messagesThatExpireAndAnEndWithoutASuccess(String settings, int messages) throws Exception {
        for (int i = 0; i < messages; i++) {
            MQMessage request = Sender.text("bad");
            request.expiry = TEN_MINUTES_IN_TENTHS;
            sender.put("ORDERS", request);
        }
        deploy(settings);

        assertThat(awaitText("firing")).contains("expire while they wait").doesNotContain("stay on the queue");

        // The queue manager's clock does not skip, so the test discards them.
        for (int i = 0; i < messages; i++) {
            await().ignoreException(MQException.class).until(() -> sender.take("ORDERS") != null);
        }
        assertThat(awaitText("resolved")).contains("No delivery has succeeded", "expired");
    }

    @Test
    void anIdlePortThatReconnectsAlarmsNobody() throws Exception {
        deploy("profile=production", "good");
        passUntil(() -> port.getCommitted() == 1);
        pass(6);
        disconnect();
        awaitText("firing");

        acceptConnections();

        assertThat(awaitText("resolved")).contains("is connected again", "No message was seen");
    }

    @Test
    void eachTextNamesTheQueueThatIsReadEvenAfterItsPortIsRetired() throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(DLQ)\nALTER QMGR DEADQ(DLQ)");
        sender.put("BOQ", Sender.text("bad"));
        sender.put("DLQ", Sender.text("bad"));
        deploy("profile=production");
        passUntil(() -> chat.accepted.size() == 2);
        sender.take("DLQ");
        awaitText("backed_out resolved");
        undeploy();
        assertThat(awaitText("missing firing")).doesNotContain("topic");

        console.fleet.retire(PORT);

        passUntil(() -> chat.accepted.size() == 6);
        assertThat(chat.accepted).allSatisfy(body -> assertThat(body.getString("text")).contains(" ORDERS", "expire"));
    }
}
