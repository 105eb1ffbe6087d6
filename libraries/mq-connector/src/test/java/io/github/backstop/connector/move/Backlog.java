// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.move;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.testing.network.Relay;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Numbered messages on the queue FROM, and an operator's connection whose round trips are counted. */
final class Backlog implements AfterEachCallback {
    final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").mqsc("""
            DEFINE QLOCAL(FROM)
            DEFINE QLOCAL(TO)
            DEFINE QALIAS(FROM.ALIAS) TARGET(FROM)
            DEFINE CHANNEL(OPERATOR) CHLTYPE(SVRCONN)
            """).start();
    final Relay network = new Relay(queueManager.port());
    private MQQueueManager operator;
    private MQQueueManager other;
    private int count;

    MQQueueManager operator() throws MQException {
        if (operator == null) {
            operator = new MqConnector(Map.of("connectionNameList", "127.0.0.1(" + network.port() + ")",
                    "channel", "OPERATOR")).baseConnection();
        }
        return operator;
    }

    /** Returns another application's connection. */
    MQQueueManager other() throws MQException {
        if (other == null) {
            other = new MqConnector(Map.of("connectionNameList", "127.0.0.1(" + queueManager.port() + ")"))
                    .baseConnection();
        }
        return other;
    }

    OperatorQueue open(String name) throws MQException {
        return new OperatorQueue(operator(), name, QueueCursor.INPUT);
    }

    void fill(int more, int persistence, IntUnaryOperator length) throws MQException, IOException {
        MQQueue queue = other().accessQueue("FROM", CMQC.MQOO_OUTPUT | CMQC.MQOO_SET_IDENTITY_CONTEXT);
        for (int end = count + more; count < end; count++) {
            MQMessage message = new MQMessage();
            message.persistence = persistence;
            message.userId = "user" + count;
            message.messageId = ByteBuffer.allocate(CMQC.MQ_MSG_ID_LENGTH).putInt(1 + count / 2).array(); // twins
            message.write(body(count, length.applyAsInt(count)));
            MQPutMessageOptions options = new MQPutMessageOptions();
            options.options = CMQC.MQPMO_SYNCPOINT | CMQC.MQPMO_SET_IDENTITY_CONTEXT | CMQC.MQPMO_ASYNC_RESPONSE;
            queue.put(message, options);
        }
        other().commit();
        queue.close();
    }

    void fill(int more) throws MQException, IOException {
        fill(more, CMQC.MQPER_PERSISTENT, any -> 2048);
    }

    static byte[] body(int number, int length) {
        byte[] body = new byte[length];
        new Random(number).nextBytes(body);
        return ByteBuffer.wrap(body).putInt(number).array();
    }

    static int number(byte[] body) {
        return ByteBuffer.wrap(body).getInt();
    }

    static List<Integer> range(int from, int until) {
        return IntStream.range(from, until).boxed().toList();
    }

    List<QueuedMessage> on(String queue) {
        return queueManager.queue(queue).browse();
    }

    List<Integer> numbersOn(String queue) {
        return on(queue).stream().map(message -> number(message.data())).toList();
    }

    List<Integer> backedOut() {
        return on("FROM").stream().filter(message -> message.descriptor().backoutCount() > 0)
                .map(message -> number(message.data())).toList();
    }

    @Override
    public void afterEach(ExtensionContext context) throws MQException {
        other().disconnect();
        try {
            operator().disconnect();
        } catch (MQException cutByTheTest) {
            // nothing is left to close
        }
        network.close();
        queueManager.close();
    }
}
