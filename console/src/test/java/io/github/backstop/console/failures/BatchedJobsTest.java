// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static io.github.backstop.fleet.queues.Action.MOVE;
import static io.github.backstop.fleet.queues.Action.RESEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.backstop.port.management.Descriptor;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.TransferResult;
import io.github.backstop.port.management.TransferResult.Status;
import java.util.List;
import java.util.stream.IntStream;
import javax.management.JMX;
import javax.management.ObjectName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs pass their messages to the adapter in batches, and those share a unit of work where that is safe. */
@Tag("console")
class BatchedJobsTest extends Incident {
    @BeforeEach
    void port() throws Exception {
        stoppedPort("ORDERS");
    }

    @Test
    void aDeleteItsUndoAndAResendCostLittleMoreThanTheGetOfEachMessage() throws Exception {
        int count = 400;
        putFailed("ORDERS", "BOQ", count, i -> "order " + i);
        list(MessageQuery.ALL);

        long before = network.roundTrips();
        JobStatus delete = run(request(DELETE, EVERYTHING, ""));
        assertThat(end(jobs.undo(delete.id(), OPERATOR)).done()).isEqualTo(count);
        list(MessageQuery.ALL);
        assertThat(run(request(RESEND, EVERYTHING, "")).done()).isEqualTo(count);

        assertThat(network.roundTrips() - before).isLessThan(3L * 2 * count);
        assertThat(bodies("ORDERS")).isEqualTo(IntStream.range(0, count).mapToObj(i -> "order " + i).toList());
    }

    /** The queue has no BOTHRESH, so only its port would act on a raised count. */
    @ParameterizedTest
    @CsvSource({"OTHER, 20", "OTHER.ALIAS, 20", "REFUNDS, 2"})
    void aStoppedPortsMessagesGoOneByOne(String input, int commits) throws Exception {
        queueManager.mqsc("DEFINE QALIAS(OTHER.ALIAS) TARGET(OTHER)");
        stoppedPort(input);
        sender.put("OTHER", 20, i -> Sender.text("order " + i));
        QueueAccessMXBean access = access();
        String session = access.open(0);
        List<Transfer> transfers = moves(access, session, "OTHER", "BOQ");
        queueManager.recorder().start();

        assertThat(access.transferAll(session, transfers, List.of(), true)).hasSize(20);

        assertThat(queueManager.recorder().calls()).filteredOn(call -> call.verb().name().equals("MQCMIT"))
                .hasSize(commits);
    }

    /** A stopped port of a server with another journal may read OTHER. No list has shown BOQ yet. */
    @ParameterizedTest
    @CsvSource({"OTHER, 20", "BOQ, 2", "DLQ, 2"})
    void onlyAQueueOfFailedMessagesIsMovedInBatches(String source, int commits) throws Exception {
        sender.put(source, 20, i -> Sender.text("order " + i));
        queueManager.recorder().start();

        assertThat(jobs.moveFromQueue(new QueueRange("LP.ORDERS", source, "", 0), "REFUNDS", OPERATOR).done())
                .isEqualTo(20);

        assertThat(queueManager.recorder().calls()).filteredOn(call -> call.verb().name().equals("MQCMIT"))
                .hasSize(commits + 3); // each of three disconnects commits too
    }

    @Test
    void aCallEndsAtARefusalAndARepeatedOneTellsWhatItHadMoved() throws Exception {
        sender.put("BOQ", 12, i -> Sender.withSharedId(Sender.text("order " + i)));
        queueManager.mqsc("ALTER QLOCAL(OTHER) MAXDEPTH(7)");
        QueueAccessMXBean access = access();
        String session = access.open(0);
        List<Transfer> transfers = moves(access, session, "BOQ", "OTHER");
        sender.take("BOQ");

        assertThat(access.transferAll(session, transfers, List.of(), true)).extracting(TransferResult::status)
                .hasSize(9).startsWith(Status.GONE, Status.DONE).endsWith(Status.DONE, Status.REFUSED);
        queueManager.mqsc("ALTER QLOCAL(OTHER) MAXDEPTH(100)");
        assertThat(access.transferAll(session, transfers.subList(1, 12), List.of(), true)).hasSize(11)
                .extracting(TransferResult::status).containsOnly(Status.DONE);

        assertThat(bodies("OTHER")).isEqualTo(IntStream.range(1, 12).mapToObj(i -> "order " + i).toList());
    }

    @Test
    void aWrongRequestMovesNothing() throws Exception {
        sender.put("BOQ", 2, i -> Sender.text("order " + i));
        QueueAccessMXBean access = access();
        String session = access.open(0);
        List<Transfer> good = moves(access, session, "BOQ", "OTHER");
        Descriptor fields = new Descriptor(0, -1, 0);

        for (Transfer wrong : List.of(Transfer.of(Transfer.Action.MOVE, "DLQ", good.get(1).name(), "OTHER", false, ""),
                Transfer.of(Transfer.Action.MOVE, "BOQ", good.get(1).name(), "", false, ""))) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> access.transferAll(session, List.of(good.get(0), wrong), List.of(), true));
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> access.transferAll(session, good, List.of(fields), true));
        assertThat(depth("BOQ")).isEqualTo(2);

        assertThat(access.transferAll(session, good, List.of(fields, fields), true)).hasSize(2);
    }

    @Test
    void aJobThatFillsItsTargetRaisesOnlyOneCount() throws Exception {
        sender.put("BOQ", 60, i -> Sender.text("order " + i));
        queueManager.mqsc("ALTER QLOCAL(OTHER) MAXDEPTH(20)");

        assertThat(run(request(MOVE, EVERYTHING, "OTHER")).done()).isEqualTo(20);

        assertThat(queueManager.queue("BOQ").browse()).filteredOn(message -> message.descriptor().backoutCount() > 0)
                .hasSize(1);
    }

    private static QueueAccessMXBean access() throws Exception {
        return JMX.newMXBeanProxy(MBEANS, new ObjectName("io.github.backstop:type=QueueAccess,name=\"LP.ORDERS\""),
                QueueAccessMXBean.class);
    }

    private static List<Transfer> moves(QueueAccessMXBean access, String session, String from, String to) {
        return access.nextDescriptors(session, from).stream()
                .map(message -> Transfer.of(Transfer.Action.MOVE, from, message.name(), to, false, "olga")).toList();
    }
}
