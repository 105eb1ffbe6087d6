// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.testing.network.Relay;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tools read ahead, and share a unit of work among several messages. */
@ClientTest
class BatchesTest {
    private static final int MANY = 200;

    @RegisterExtension
    final Site site = new Site("DEFINE QLOCAL(ORDERS)\nDEFINE QLOCAL(PARKED)\n");
    private final Relay network = new Relay(site.queueManager().port());
    private final MQQueueManager connection = Site.connect(network.port());
    private long counted = network.roundTrips();

    BatchesTest() throws MQException {
    }

    @AfterEach
    void disconnect() throws MQException {
        connection.disconnect();
        network.close();
    }

    private void fill(int count, IntFunction<Dead> letter) throws MQException {
        Dead.putAll(site.operator(), "DLQ",
                IntStream.range(0, count).mapToObj(number -> letter.apply(number).text("#" + number)).toList());
    }

    private String work(String verb, String queue, String target, int most, String input)
            throws MQException, IOException {
        StringBuilder out = new StringBuilder();
        QueueWork.of(verb, queue, target, "", most, 0).inBatches().perform(connection,
                new BufferedReader(new StringReader(input)), out::append);
        return out.toString();
    }

    private double tripsForEach() {
        long before = counted;
        counted = network.roundTrips();
        return (double) (counted - before) / MANY;
    }

    private List<Integer> numbersOn(String queue) {
        return site.on(queue).stream().map(message -> new String(message.data(), StandardCharsets.ISO_8859_1))
                .map(text -> Integer.valueOf(text.substring(text.lastIndexOf('#') + 1))).toList();
    }

    private static List<Integer> range(int from, int until) {
        return IntStream.range(from, until).boxed().toList();
    }

    @Test
    void theQueueToolsNeedFewRoundTrips() throws Exception {
        fill(MANY, any -> Dead.to("ORDERS"));

        String file = work("export", "DLQ", "", 0, "");
        assertThat(tripsForEach()).as("export").isLessThan(0.3);
        work("import", "PARKED", "", 0, file);
        assertThat(tripsForEach()).as("import").isLessThan(0.3);
        work("move", "DLQ", "ORDERS", 0, "");
        assertThat(tripsForEach()).as("move").isLessThan(1.35);

        assertThat(numbersOn("PARKED")).isEqualTo(range(0, MANY));
        assertThat(numbersOn("ORDERS")).isEqualTo(range(0, MANY));
    }

    /** A stopped port may read even the dead-letter queue, and the tools cannot see that. */
    @Test
    void unlessTheOperatorAllowsBatchesEachMessageGoesAlone() throws Exception {
        fill(30, any -> Dead.to("ORDERS"));
        site.queueManager().recorder().start();

        QueueWork.of("move", "DLQ", "ORDERS", "", 10, 0).perform(connection, new BufferedReader(new StringReader("")),
                any -> { });
        new Redrive(connection, "DLQ", RedriveOrder.of("", "", 10, 0, false), step -> { }).run();
        site.handler(connection, "WAIT(NO)\nACTION(RETRY)").run();

        assertThat(site.queueManager().recorder().calls()).filteredOn(call -> call.verb().name().equals("MQCMIT"))
                .hasSize(30);
        assertThat(numbersOn("ORDERS")).isEqualTo(range(0, 30));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancelEndsADeleteAfterItsUnitOfWork(boolean batches) throws Exception {
        fill(120, any -> Dead.to("ORDERS"));
        QueueWork delete = QueueWork.of("delete", "DLQ", "", "", 120, 0);
        List<String> logged = new ArrayList<>();

        int count = (batches ? delete.inBatches() : delete).perform(connection, InputStream.nullInputStream(), "",
                any -> { }, new WorkObserver() {
                    @Override
                    public void log(String line) {
                        logged.add(line);
                    }

                    @Override
                    public boolean isCancelled() {
                        return logged.size() > 1; // the first message always goes alone
                    }
                });

        assertThat(logged).hasSize(count).hasSize(batches ? 50 : 2);
        assertThat(numbersOn("DLQ")).isEqualTo(range(count, 120));
    }

    @Test
    void aLimitHoldsInTheMiddleOfABatch() throws Exception {
        fill(70, any -> Dead.to("ORDERS"));
        work("delete", "DLQ", "", 7, "");
        work("move", "DLQ", "PARKED", 53, "");
        new Redrive(connection, "DLQ", RedriveOrder.of("", "", 6, 0, false), step -> { }).run();

        assertThat(numbersOn("PARKED")).isEqualTo(range(7, 60));
        assertThat(numbersOn("ORDERS")).isEqualTo(range(60, 66));
        assertThat(numbersOn("DLQ")).isEqualTo(range(66, 70));
    }

    @ParameterizedTest
    @ValueSource(ints = {CMQC.MQPER_PERSISTENT, CMQC.MQPER_NOT_PERSISTENT})
    void aRefusedImportHasPutExactlyTheMessagesBeforeIt(int persistence) throws Exception {
        fill(30, any -> Dead.to("ORDERS").with(message -> message.persistence = persistence));
        site.mqsc("ALTER QLOCAL(PARKED) MAXDEPTH(20)");
        String file = work("export", "DLQ", "", 0, "");

        assertThatThrownBy(() -> work("import", "PARKED", "", 0, file))
                .hasMessageContainingAll("number 21 of the file", "MQRC_Q_FULL");
        assertThat(numbersOn("PARKED")).isEqualTo(range(0, 20));
    }

    @Test
    void theHandlerBatchesItsFirstTriesAndGivesARefusedMessageToTheNextRule() throws Exception {
        fill(MANY, any -> Dead.to("ORDERS"));
        site.mqsc("ALTER QLOCAL(ORDERS) MAXDEPTH(" + (MANY - 3) + ")");

        DeadLetterHandler handler = site.handler(connection, "WAIT(NO)\nACTION(RETRY)\nACTION(FWD) FWDQ(PARKED)");
        handler.allowBatches(true);

        HandlerResult result = handler.run();

        assertThat(tripsForEach()).isLessThan(1.5);
        assertThat(result).isEqualTo(new HandlerResult(MANY, 3, false));
        assertThat(numbersOn("ORDERS")).isEqualTo(range(0, MANY - 3));
        assertThat(numbersOn("PARKED")).isEqualTo(range(MANY - 3, MANY));
    }

    @Test
    void theHandlerBatchesAcrossTargets() throws Exception {
        fill(MANY, number -> Dead.to(number % 2 == 0 ? "ORDERS" : "PARKED"));
        DeadLetterHandler handler = site.handler(connection, "WAIT(NO)\nACTION(RETRY)");
        handler.allowBatches(true);

        assertThat(handler.run()).isEqualTo(new HandlerResult(MANY, 0, false));

        assertThat(tripsForEach()).isLessThan(1.5);
        assertThat(numbersOn("ORDERS")).hasSize(MANY / 2).isSorted().allMatch(number -> number % 2 == 0);
    }
}
