// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.dlq.QueueWork;
import io.github.backstop.fleet.queues.Action;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The console first reads 4 KB of a message, and IBM's client reuses the buffer of an earlier, longer read. */
class LargeMessagesTest extends Incident {
    private static final List<String> CUSTOMERS = List.of("Adams", "Baker", "Clark", "Davis");

    @Test
    void ordersThatDifferOnlyAtTheirEndAreFoundExportedAndDeletedSingly() throws Exception {
        startedPort("ORDERS", -1);
        sender.put("ORDERS", 4, i -> Sender.jms("ORDERS", "", order(CUSTOMERS.get(i))));
        awaitDepth("BOQ", 4);
        List<FailedMessage> rows = list(MessageQuery.ALL);

        for (int i = 0; i < 4; i++) {
            assertThat(list(naming(CUSTOMERS.get(i)))).containsExactly(rows.get(i));
        }
        ByteArrayOutputStream export = new ByteArrayOutputStream();
        contents.export(EVERYTHING, "backstop", export, OPERATOR);
        QueueWork.of("import", "OTHER", "", "", 0, 0).perform(sender.connection(),
                new ByteArrayInputStream(export.toByteArray()), "export", text -> { }, line -> { });
        assertThat(orders("OTHER")).isEqualTo(CUSTOMERS.stream().map(LargeMessagesTest::order).toList());

        run(request(Action.DELETE, new Selection.Matching(naming("Adams"), Optional.empty()), ""));
        assertThat(orders("BOQ")).containsExactly(order("Baker"), order("Clark"), order("Davis"));
    }

    private List<String> orders(String queue) {
        return queueManager.queue(queue).browse().stream()
                .map(message -> new String(message.data(), StandardCharsets.UTF_8))
                .map(data -> data.substring(data.indexOf("<order>"))).toList();
    }

    private static MessageQuery naming(String customer) {
        return MessageQuery.ALL.withContent("", customer, "");
    }

    private static String order(String customer) {
        return "<order>" + "<item>screw</item>".repeat(340) + "<customer>" + customer + "</customer></order>";
    }
}
