// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.MqConnector;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What a probe works with: two empty queues, and connections to the queue manager that holds them.
 *
 * @param properties those of the connection; may contain secrets
 * @param operator   is told what to do
 */
record Scratch(MQQueueManager manager, String queueManagerId, Map<String, String> properties, ScratchOptions options,
        Consumer<String> operator) implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(20);

    interface Condition {
        boolean holds() throws MQException, InterruptedException;
    }

    String input() {
        return options.input();
    }

    String backout() {
        return options.backout();
    }

    /** Returns how long a probe waits for something that should happen. */
    Duration timeout() {
        return options.timeout();
    }

    /** Returns the same on a new connection to the same queue manager, which the caller closes. */
    Scratch reconnect() throws MQException {
        return new Scratch(connector().baseConnection(queueManagerId), queueManagerId, properties, options, operator);
    }

    @Override
    public void close() {
        try {
            manager.disconnect();
        } catch (MQException ignored) {
            // a probe has ended the connection
        }
    }

    ScratchMessages messages() {
        return new ScratchMessages(manager);
    }

    MqConnector connector() {
        return new MqConnector(properties);
    }

    /** Returns the backout counts of the messages that can be got from the input queue. */
    List<Integer> available() throws MQException {
        return messages().browse(input()).stream().map(message -> message.backoutCount).toList();
    }

    /** Returns whether the condition came to hold in time. */
    static boolean await(Duration limit, Condition condition) throws MQException, InterruptedException {
        long start = System.nanoTime();
        while (!condition.holds()) {
            if (System.nanoTime() - start >= limit.toNanos()) {
                return false;
            }
            Thread.sleep(POLL.toMillis());
        }
        return true;
    }

    @Override
    public String toString() {
        return input() + "," + backout();
    }
}
