// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.ra.server.Ports;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Counts at a proxy what the index costs beside the queue watch, whose calls the adapter's tests count. */
@Tag("console")
class IndexCallsTest extends Incident {
    private static final Duration REFRESH = Duration.ofSeconds(2);
    private static final int CALLS_FOR_A_CHANGE = 80;

    private final List<MQMessage> sent = new ArrayList<>();

    @Test
    void anOpenOverviewOpensNoQueueThatTheWatchFindsUnchanged() throws Exception {
        int ports = 20;
        for (int i = 0; i < ports; i++) {
            queueManager.mqsc("DEFINE QLOCAL(BOQ%d)\nDEFINE QLOCAL(Q%<d) BOQNAME(BOQ%<d)".formatted(i));
            stoppedPort("Q" + i);
        }
        sender.put("BOQ3", 5, i -> Sender.text("order"));
        poll("Q0");
        settle();

        int refreshes = 20;
        long before = network.roundTrips();
        for (int i = 0; i < refreshes; i++) {
            assertThat(overview().total()).isEqualTo(5);
        }

        assertThat(network.roundTrips() - before).isLessThan(2L * ports * refreshes / 3);
    }

    @Test
    void messagesThatComeAndLeaveDoNotCauseTheRestToBeReadAgain() throws Exception {
        int depth = 600;
        fill(depth);

        take(0);
        assertThat(callsUntilListed(depth - 1)).as("the first has left").isLessThan(CALLS_FOR_A_CHANGE);
        take(depth - 1);
        assertThat(callsUntilListed(depth - 2)).as("the last has left").isLessThan(CALLS_FOR_A_CHANGE);
        sender.put("BOQ", Sender.text("without a cause"));
        assertThat(callsUntilListed(depth - 1) + callsUntilListed(depth - 1) + callsUntilListed(depth - 1))
                .as("one has come, and is read again for its cause").isLessThan(2 * CALLS_FOR_A_CHANGE);
        for (int i = 1; i <= 100; i++) {
            take(i);
        }
        assertThat(callsUntilListed(depth - 101)).as("a hundred have left").isLessThan(CALLS_FOR_A_CHANGE + 300);
    }

    @Test
    void aMessageThatAnotherConsoleDeletesIsFoundThroughTheAudit() throws Exception {
        fill(300);
        FailedMessage middle = list(MessageQuery.ALL).get(50);

        try (FailureServices other = new FailureServices(MBEANS, journal,
                Files.createDirectory(directory.resolve("other")), Instant::now)) {
            other.messages().refresh();
            JobStatus job = other.jobs().start(request(Action.DELETE, ids(List.of(middle)), ""), OPERATOR);
            await().until(() -> other.jobs().status(job.id()).state() == JobState.DONE);
        }
        journal.flush();

        assertThat(callsUntilListed(299)).isLessThan(CALLS_FOR_A_CHANGE);
    }

    @Test
    void aMessageThatLeavesFromTheMiddleIsCountedAtOnceAndFoundByTheNextFullRead() throws Exception {
        fill(300);
        take(150);

        assertThat(callsUntilListed(300)).isLessThan(CALLS_FOR_A_CHANGE);
        assertThat(overview().total()).isEqualTo(299);
        assertThat(overview().freshness().warnings()).singleElement().asString().contains("has taken 1 of", "BOQ");

        messages.refresh();
        assertThat(listed()).isEqualTo(299);
        assertThat(overview().freshness().warnings()).isEmpty();
    }

    /** Set backstop.messages for another number. */
    @Test
    void aFullReadCostsOneCallForEachMessageWhateverItsOrigin() throws Exception {
        int depth = Integer.getInteger("backstop.messages", 3000);
        queueManager.mqsc("ALTER QLOCAL(SHARED) MAXDEPTH(%d)\nALTER QMGR MAXUMSGS(%<d)".formatted(depth));
        stoppedPort("REFUNDS");
        stoppedPort("RETURNS");
        activate("NEWS", spec -> subscribe(spec, "NEWS", "news"));
        Ports.awaitState("LP.NEWS", "STARTED").stop();
        List<String> named = List.of("REFUNDS", "OTHER", "NOWHERE", "SHARED");
        sender.put("SHARED", depth, i -> Sender.jms(named.get(i % named.size()), "", "order"));

        long before = network.roundTrips();
        messages.refresh();
        await().until(() -> listed() == depth);

        assertThat(network.roundTrips() - before).isLessThan(depth + 300L);
    }

    private void fill(int depth) throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", depth, i -> {
            sent.add(Sender.text("order " + i));
            return sent.get(i);
        });
        poll("ORDERS");
        settle();
    }

    /** The first read is repeated once, for causes that the journal may have got meanwhile. */
    private void settle() {
        messages.refresh();
        advance(Duration.ofSeconds(4));
        messages.refresh();
        overview();
    }

    private void take(int number) throws MQException {
        MQQueue queue = sender.connection().accessQueue("BOQ", CMQC.MQOO_INPUT_SHARED);
        MQMessage wanted = new MQMessage();
        wanted.messageId = sent.get(number).messageId;
        queue.get(wanted);
        queue.close();
    }

    static void poll(String queue) throws JMException {
        ObjectName port = MBEANS.queryNames(
                new ObjectName("io.github.backstop:type=ListenerPort,name=\"LP." + queue + "\",*"), null)
                .iterator().next();
        for (long maxAge : new long[] {Long.MAX_VALUE, 0}) { // the first waits for a poll that is under way
            MBEANS.invoke(port, "refreshWatchedQueues", new Object[] {maxAge, 60_000L}, new String[] {"long", "long"});
        }
    }

    private long callsUntilListed(int expected) throws JMException {
        poll("ORDERS");
        long before = network.roundTrips();
        overview();
        assertThat(listed()).isEqualTo(expected);
        return network.roundTrips() - before;
    }

    private long listed() {
        return messages.page(MessageQuery.ALL, "", 1, OPERATOR).total();
    }

    private FailureOverview overview() {
        advance(REFRESH);
        return await().until(messages::overview, overview -> !overview.freshness().indexing());
    }
}
