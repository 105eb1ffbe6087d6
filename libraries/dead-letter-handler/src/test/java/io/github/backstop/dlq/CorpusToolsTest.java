// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.connector.move.QueueCursor;
import io.github.backstop.dlq.file.MessageFileFormat;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.testing.corpus.Corpus;
import io.github.backstop.testing.corpus.Order;
import io.github.backstop.testing.corpus.Orders;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The queue tools on realistic messages, compared with the generator's bytes. */
@ClientTest
class CorpusToolsTest {
    private final Corpus corpus = Corpus.of(11, 24, "ORDERS", "LEDGER");
    private final List<Order> inQueueOrder = corpus.orders().stream()
            .sorted(Comparator.comparingInt(order -> -order.envelope().priority())).toList();

    @RegisterExtension
    final Site site = new Site("DEFINE QLOCAL(A)\nDEFINE QLOCAL(B)");

    CorpusToolsTest() throws MQException {
        Orders.put(site.operator(), "A", corpus.orders());
    }

    @Test
    void aCursorGivesOnlyTheBytesThatItHasRead() throws MQException {
        try (QueueCursor cursor = QueueCursor.open(site.operator(), "A", QueueCursor.BROWSE)) {
            for (Order order : inQueueOrder) {
                MQMessage start = cursor.next(null, 4096, 0).orElseThrow();

                assertThat(start.getTotalMessageLength()).isEqualTo(order.data().length);
                assertThat(MessageCopies.data(start)).as("%s", order)
                        .isEqualTo(Arrays.copyOf(order.data(), Math.min(4096, order.data().length)));
                assertThat(MessageCopies.data(cursor.reread(QueueCursor.WHOLE).orElseThrow())).isEqualTo(order.data());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void anExportIsImportedByteForByte(MessageFileFormat format) throws Exception {
        run(QueueWork.of("import", "B", "", "", 0, 0),
                run(QueueWork.of("export", "A", "", "", 0, 0).withFormat(format), ""));

        assertHolds("B", inQueueOrder);
    }

    @Test
    void aLimitTakesTheFirstMessagesOfTheQueue() throws Exception {
        run(QueueWork.of("copy", "A", "B", "", 3, 0), "");
        run(QueueWork.of("delete", "A", "", "", 3, 0), "");
        run(QueueWork.of("move", "A", "B", "", 9, 0), "");

        assertHolds("B", inQueueOrder.subList(0, 12));
        assertHolds("A", inQueueOrder.subList(12, inQueueOrder.size()));
    }

    private String run(QueueWork work, String input) throws MQException, IOException {
        StringBuilder out = new StringBuilder();
        work.perform(site.connection(), new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), "export",
                out::append, line -> { });
        return out.toString();
    }

    private void assertHolds(String queue, List<Order> orders) {
        assertThat(site.on(queue)).extracting(QueuedMessage::data)
                .containsExactlyElementsOf(orders.stream().map(Order::data).toList());
    }
}
