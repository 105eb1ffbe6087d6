// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.MqConnector;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;

/** What an ordinary program does with IBM's client: one call after the other. */
final class PlainLoops implements AutoCloseable {
    private static final int PER_COMMIT = 200;

    private final MQQueueManager connection;

    PlainLoops(int tcpPort) throws MQException {
        connection = new MqConnector(Map.of("connectionNameList", "127.0.0.1(" + tcpPort + ")")).baseConnection();
    }

    MQQueueManager connection() {
        return connection;
    }

    /** @param header writes what comes before the order */
    void fill(String name, int count, int bytes, Consumer<MQMessage> header) throws MQException, IOException {
        MQQueue queue = connection.accessQueue(name, CMQC.MQOO_OUTPUT);
        for (int i = 1; i <= count; i++) {
            MQMessage message = new MQMessage();
            message.format = CMQC.MQFMT_STRING;
            message.persistence = CMQC.MQPER_PERSISTENT;
            header.accept(message);
            String order = "ORD-" + i + ';';
            message.writeString("x".repeat(bytes - order.length()) + order);
            MQPutMessageOptions options = new MQPutMessageOptions();
            options.options = CMQC.MQPMO_SYNCPOINT | CMQC.MQPMO_ASYNC_RESPONSE;
            queue.put(message, options);
            commitIfDue(i, count);
        }
        queue.close();
    }

    void move(String source, String target, int count) throws MQException {
        MQQueue from = connection.accessQueue(source, CMQC.MQOO_INPUT_SHARED | CMQC.MQOO_SAVE_ALL_CONTEXT);
        MQQueue to = connection.accessQueue(target, CMQC.MQOO_OUTPUT | CMQC.MQOO_PASS_ALL_CONTEXT);
        for (int i = 1; i <= count; i++) {
            MQPutMessageOptions options = new MQPutMessageOptions();
            options.options = CMQC.MQPMO_SYNCPOINT | CMQC.MQPMO_PASS_ALL_CONTEXT;
            options.contextReference = from;
            to.put(get(from, CMQC.MQGMO_SYNCPOINT), options);
            commitIfDue(i, count);
        }
        from.close();
        to.close();
    }

    void browse(String name, int count) throws MQException {
        MQQueue queue = connection.accessQueue(name, CMQC.MQOO_BROWSE | CMQC.MQOO_NO_READ_AHEAD);
        for (int i = 0; i < count; i++) {
            get(queue, CMQC.MQGMO_BROWSE_NEXT);
        }
        queue.close();
    }

    private static MQMessage get(MQQueue queue, int how) throws MQException {
        MQGetMessageOptions options = new MQGetMessageOptions();
        options.options = how;
        MQMessage message = new MQMessage();
        queue.get(message, options);
        return message;
    }

    private void commitIfDue(int done, int count) throws MQException {
        if (done % PER_COMMIT == 0 || done == count) {
            connection.commit();
        }
    }

    @Override
    public void close() throws MQException {
        connection.disconnect();
    }
}
