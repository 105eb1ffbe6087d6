// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import com.ibm.mq.headers.MQDLH;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestServer;
import jakarta.resource.ResourceException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.Map;
import javax.management.JMException;
import javax.management.ObjectName;

/**
 * What the releases were recorded with, so it must stay as it is. A poison message has stopped LP.ORDERS. LP.REFUNDS
 * and LP.RETURNS share a backout queue, and all three share the dead-letter queue. The trash queues are an upgrade
 * step since 0.13.0.
 */
final class Scenario implements AutoCloseable {

    private final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").mqsc("""
            DEFINE QLOCAL(ORDERS) BOTHRESH(9) BOQNAME(BOQ)
            DEFINE QLOCAL(REFUNDS) BOTHRESH(9) BOQNAME(SHARED)
            DEFINE QLOCAL(RETURNS) BOTHRESH(9) BOQNAME(SHARED)
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(SHARED)
            DEFINE QLOCAL(ORDERS.TRASH)
            DEFINE QLOCAL(REFUNDS.TRASH)
            DEFINE QLOCAL(RETURNS.TRASH)
            DEFINE QLOCAL(OTHER)
            DEFINE QLOCAL(DLQ)
            ALTER QMGR DEADQ(DLQ)
            """).start();
    private final TestServer server = new TestServer();
    private final BackstopResourceAdapter adapter = new BackstopResourceAdapter();
    private final Map<TestBean, BackstopActivationSpec> beans = new HashMap<>();

    Scenario() throws MQException, IOException, ResourceException {
        MQQueueManager connection = new MQQueueManager("QM1", new Hashtable<>(Map.of(CMQC.HOST_NAME_PROPERTY,
                "127.0.0.1", CMQC.PORT_PROPERTY, queueManager.port(), CMQC.CHANNEL_PROPERTY, "SYSTEM.DEF.SVRCONN")));
        fill(connection, "ORDERS", 0x01);
        fill(connection, "BOQ", 0x11);
        fill(connection, "DLQ", 0x21);
        fill(connection, "SHARED", 0x31);
        connection.disconnect();
        adapter.setHostName("127.0.0.1");
        adapter.setPort(String.valueOf(queueManager.port()));
        adapter.setQueueWatchInterval("1");
        adapter.start(server);
        activate("ORDERS", "STOPPED");
        activate("REFUNDS", "STARTED");
        activate("RETURNS", "STARTED");
    }

    /** Five messages. Each id is one byte, counted from the first, followed by zeros. */
    private static void fill(MQQueueManager connection, String name, int firstId) throws MQException, IOException {
        MQQueue queue = connection.accessQueue(name, CMQC.MQOO_OUTPUT);
        for (int id = firstId; id < firstId + 5; id++) {
            MQMessage message = new MQMessage();
            message.messageId = Arrays.copyOf(new byte[] {(byte) id}, CMQC.MQ_MSG_ID_LENGTH);
            message.persistence = CMQC.MQPER_PERSISTENT;
            message.characterSet = 1208;
            message.format = CMQC.MQFMT_STRING;
            if (name.equals("DLQ")) {
                message.format = CMQC.MQFMT_DEAD_LETTER_HEADER;
                deadLetterHeader().write(message, message.encoding, message.characterSet);
            }
            message.writeString("order " + id);
            queue.put(message);
        }
        queue.close();
    }

    private static MQDLH deadLetterHeader() {
        MQDLH header = new MQDLH();
        header.setReason(CMQC.MQRC_Q_FULL);
        header.setDestQName("OTHER");
        header.setDestQMgrName("QM1");
        header.setFormat(CMQC.MQFMT_STRING);
        header.setCodedCharSetId(1208);
        header.setEncoding(CMQC.MQENC_NATIVE);
        header.setPutApplName("QM1");
        header.setPutDate("20260102");
        header.setPutTime("03040500");
        return header;
    }

    private void activate(String queue, String state) throws ResourceException {
        BackstopActivationSpec spec = new BackstopActivationSpec();
        spec.setResourceAdapter(adapter);
        spec.setQueueName(queue);
        spec.setListenerPort("LP." + queue);
        spec.setMaximumRetries("2");
        spec.setMaximumSessions("1");
        TestBean bean = TestBean.forgetful(queue, (message, transaction) -> {
            throw new IllegalStateException("sold out");
        });
        adapter.endpointActivation(bean, spec);
        beans.put(bean, spec);
        await().until(() ->
                attribute(queue, "State").equals(state) && ((Object[]) attribute(queue, "QueueDepths")).length >= 2
                        && attribute(queue, "StoppedBy").equals(state.equals("STOPPED") ? "POISON" : ""));
    }

    private static Object attribute(String queue, String name) throws JMException {
        return ManagementFactory.getPlatformMBeanServer().getAttribute(
                new ObjectName("io.github.backstop:type=ListenerPort,name=" + ObjectName.quote("LP." + queue)), name);
    }

    @Override
    public void close() {
        beans.forEach(adapter::endpointDeactivation);
        adapter.stop();
        queueManager.close();
        server.close();
    }
}
