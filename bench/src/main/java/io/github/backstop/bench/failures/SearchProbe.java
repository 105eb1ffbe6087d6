// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

import com.ibm.mq.MQException;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.bench.inflow.Inflow;
import io.github.backstop.bench.mdb.LatencyProxy;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.SearchProgress;
import io.github.backstop.console.failures.SearchResult;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.ra.BackstopActivationSpec;
import jakarta.resource.ResourceException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Searches all queues. A stopped port has a deep input queue, and another delivers through a proxy that counts. */
final class SearchProbe implements AutoCloseable {
    private static final int PAGE = 50;
    private static final int PER_COMMIT = 500;

    private final FailedMessages messages;
    private final Fleet fleet;
    private final int count;
    private final MQQueueManager connection;
    private final LatencyProxy proxy;
    private final String deepPort;
    private final Inflow deep;
    private final Inflow beside;
    private final AtomicLong delivered = new AtomicLong();
    private int searches;

    SearchProbe(FailedMessages messages, Fleet fleet, int tcpPort, int count)
            throws MQException, IOException, ResourceException {
        this.messages = messages;
        this.fleet = fleet;
        this.count = count;
        connection = new MqConnector(Map.of("connectionNameList", "127.0.0.1(" + tcpPort + ")")).baseConnection();
        put("DEEP" + count, count);
        BackstopActivationSpec stopped = ConsoleProbe.spec(tcpPort, "DEEP" + count);
        stopped.setInitialState("STOPPED");
        deep = Inflow.behindPort(stopped, message -> { }, true);
        deepPort = stopped.getListenerPort();
        proxy = new LatencyProxy(tcpPort);
        beside = Inflow.behindPort(ConsoleProbe.spec(proxy.port(), "BESIDE" + count),
                message -> delivered.incrementAndGet(), true);
    }

    private void put(String name, int total) throws MQException, IOException {
        MQQueue queue = connection.accessQueue(name, CMQC.MQOO_OUTPUT);
        MQPutMessageOptions options = new MQPutMessageOptions();
        options.options = CMQC.MQPMO_SYNCPOINT;
        for (int i = 0; i < total; i++) {
            queue.put(ConsoleProbe.order(i, 1000), options);
            if (i % PER_COMMIT == PER_COMMIT - 1 || i == total - 1) {
                connection.commit();
            }
        }
        queue.close();
    }

    /** The order is at the end of both the backout queue and the deep input queue. */
    void searchAll() {
        String text = nextOrder();
        SearchResult[] result = new SearchResult[1];
        ConsoleProbe.until(() -> {
            result[0] = search("", text);
            return progress(result[0]).state() != JobState.RUNNING;
        });
        ConsoleProbe.expect(2L * count, progress(result[0]).scanned());
        ConsoleProbe.expect(2, result[0].failed().total() + result[0].others().size());
    }

    void firstAnswer() {
        cancel(search(deepPort, nextOrder()));
    }

    /** Returns the round trips for each message that the port beside the deep queue delivers. */
    double roundTrips(boolean searching) {
        String text = nextOrder();
        if (searching) {
            search(deepPort, text);
        }
        long before = proxy.roundTrips();
        long end = delivered.get() + PER_COMMIT;
        try {
            put("BESIDE" + count, PER_COMMIT);
        } catch (MQException | IOException e) {
            throw new IllegalStateException("cannot fill the queue", e);
        }
        ConsoleProbe.until(() -> {
            if (searching) {
                search(deepPort, text); // starts another search when one has ended
            }
            return delivered.get() == end;
        });
        long calls = proxy.roundTrips() - before;
        if (searching) {
            cancel(search(deepPort, text));
        }
        return (double) calls / PER_COMMIT;
    }

    private String nextOrder() {
        return "ORD-" + (count - ++searches) + '"';
    }

    private SearchResult search(String port, String text) {
        return messages.search(fleet, port, text, "", PAGE, ConsoleProbe.OPERATOR);
    }

    private void cancel(SearchResult result) {
        messages.cancelSearch(progress(result).id(), ConsoleProbe.OPERATOR);
    }

    private static SearchProgress progress(SearchResult result) {
        return result.failed().search().orElseThrow();
    }

    @Override
    public void close() throws MQException {
        beside.close();
        deep.close();
        proxy.close();
        fleet.close();
        connection.disconnect();
    }
}
