// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb.app;

import com.ibm.mq.jakarta.jms.MQXAConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.ByteBuffer;
import java.util.UUID;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** The least that IBM's client needs for a message in XA: start, get, end, one-phase commit. */
record BareLoop(XAResource resource, MessageConsumer consumer, UUID id) implements Runnable {

    private record Branch(UUID loop, long number) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return ByteBuffer.allocate(2 * Long.BYTES).putLong(loop.getLeastSignificantBits()).putLong(number).array();
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    /** Starts loops that last as long as the server. */
    static void start(int port, String queue, int sessions) throws JMSException {
        MQXAConnectionFactory factory = new MQXAConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setHostName("127.0.0.1");
        factory.setPort(port);
        factory.setChannel("SYSTEM.DEF.SVRCONN");
        XAConnection connection = factory.createXAConnection();
        connection.start();
        for (int i = 0; i < sessions; i++) {
            XASession session = connection.createXASession();
            MessageConsumer consumer = session.createConsumer(session.createQueue(queue));
            new Thread(new BareLoop(session.getXAResource(), consumer, UUID.randomUUID()), "bare-loop").start();
        }
    }

    @Override
    public void run() {
        try {
            for (long number = 0;; number++) {
                Xid branch = new Branch(id, number);
                resource.start(branch, XAResource.TMNOFLAGS);
                Message message = consumer.receive();
                Meter.current().count(message);
                resource.end(branch, XAResource.TMSUCCESS);
                resource.commit(branch, true);
            }
        } catch (JMSException | XAException | InterruptedException e) {
            Meter.current().fail(e);
        }
    }
}
