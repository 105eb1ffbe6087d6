// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.Wire;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Another server takes a message to BOTHRESH at each step of a port that examines what its selector has left. A JMS
 * browser that met the message would move it, without its header.
 */
@Tag("adapter")
class FailureElsewhereTest extends MoverFixture {
    /** More than the port needs to examine one message. */
    private static final int TRANSFERS = 40;
    private static final int SELECTED = 4;
    private static final int NOT_SELECTED = 3;
    private static final Original WHOLE = SenderHeader.MQHSAP.before(Original.text("order"));

    private final Wire wire = new Wire(site.queueManager().port());

    @AfterEach
    void closeWire() {
        site.deactivateAll();
        wire.close();
    }

    @Test
    void anotherConsumersMessageStays() throws Exception {
        ListenerPortMXBean port = start(true);

        for (int transfer = 1; transfer <= TRANSFERS; transfer++) {
            meanwhile(transfer, () -> {
                failElsewhere(NOT_SELECTED);
                return null;
            });
            long committed = port.getCommitted();
            put("Q1", withPriority(Original.text("order"), SELECTED));
            await().until(() -> port.getCommitted() > committed);

            assertThat(on("BOQ")).as("at transfer %d", transfer).isEmpty();
            take(NOT_SELECTED, true);
        }
    }

    @Test
    void itsOwnIsMovedWholeWhileItRemovesAnUnwantedOne() throws Exception {
        start(false);

        for (int transfer = 1; transfer <= TRANSFERS; transfer++) {
            int rounds = transfer;
            meanwhile(transfer, () -> {
                put("Q1", withPriority(WHOLE, SELECTED));
                failElsewhere(SELECTED);
                return null;
            });
            await().until(() -> site.queue("BOQ").isSettledAt(rounds) && site.queue("DLQ").isSettledAt(rounds));

            assertThat(on("BOQ")).as("at transfer %d", transfer)
                    .allMatch(moved -> Arrays.equals(moved.data(), WHOLE.data()));
        }
    }

    private ListenerPortMXBean start(boolean retention) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(1)");
        site.adapter().setQueueWatchInterval("0"); // so that each transfer holds the port's finder
        ListenerPortMXBean port = site.start("port", bean, spec -> spec.giveAll(Map.of(
                "port", String.valueOf(wire.port()), "maximumRetries", "-1",
                "messageSelector", "JMSPriority = " + SELECTED, "messageRetention", String.valueOf(retention))));
        await().until(() -> !port.isStarting());
        return port;
    }

    /** Puts a message that the port does not select, and acts while the port waits at that transfer after it. */
    private void meanwhile(int transfer, Callable<Void> action) throws Exception {
        FutureTask<Void> putting = new FutureTask<>(() -> {
            put("Q1", withPriority(WHOLE, NOT_SELECTED));
            return null;
        });
        FutureTask<Void> acting = new FutureTask<>(() -> {
            putting.get();
            return action.call();
        });
        wire.holdAt(transfer, acting);
        putting.run();
        acting.get(1, TimeUnit.MINUTES);
    }

    private void failElsewhere(int priority) throws MQException {
        take(priority, false);
    }

    private void take(int priority, boolean commit) throws MQException {
        MQQueueManager other = new MqConnections(ConnectionSettings.of(site.adapter(), null)).baseConnection();
        MQMessage wanted = new MQMessage();
        wanted.correlationId = new byte[] {(byte) priority};
        MQGetMessageOptions options = new MQGetMessageOptions();
        options.options = commit ? CMQC.MQGMO_NO_SYNCPOINT : CMQC.MQGMO_SYNCPOINT;
        other.accessQueue("Q1", CMQC.MQOO_INPUT_SHARED).get(wanted, options);
        other.backout();
        other.disconnect();
    }

    private static Original withPriority(Original message, int priority) {
        return message.with(fields -> {
            fields.messageId = CMQC.MQMI_NONE;
            fields.correlationId = new byte[] {(byte) priority};
            fields.priority = priority;
        });
    }
}
