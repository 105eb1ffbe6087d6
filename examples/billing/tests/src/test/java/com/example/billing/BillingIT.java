// SPDX-License-Identifier: Apache-2.0
package com.example.billing;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.junit5.QueueManagerExtension;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.Callable;
import javax.management.JMX;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.jboss.shrinkwrap.api.spec.ResourceAdapterArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Runs the EAR on the port of domain.xml, which has maximumRetries=3. Each test begins with empty queues. */
@ExtendWith(ArquillianExtension.class)
class BillingIT {

    @RegisterExtension
    static QueueManagerExtension mq = QueueManagerExtension.named("QM1").mqsc("""
            DEFINE QLOCAL(ORDERS)
            DEFINE QLOCAL(ORDERS.BOQ)
            DEFINE QLOCAL(FULL) MAXDEPTH(0)
            DEFINE QLOCAL(DEAD.LETTERS)
            ALTER QMGR DEADQ(DEAD.LETTERS)
            """);

    private Port port;

    /** What these tests need of the port's MXBean. */
    public interface Port {
        void start();

        void stop();

        String getState();

        String getStoppedBy();

        String getLastFailure();

        int getLastFailedDeliveryCount();
    }

    @Deployment(name = "adapter", order = 1, testable = false)
    static ResourceAdapterArchive adapter() {
        System.setProperty("mq.port", String.valueOf(mq.port())); // for domain.xml
        return ShrinkWrap.createFromZipFile(ResourceAdapterArchive.class, new File("dependency/backstop.rar"));
    }

    @Deployment(name = "application", order = 2, testable = false)
    static EnterpriseArchive application() {
        return ShrinkWrap.createFromZipFile(EnterpriseArchive.class, new File("../../ear/target/billing.ear"));
    }

    @Test
    void thePortStopsAtMaximumRetries() throws JMSException {
        deliver("BOTHRESH(0)", "poison", "good");

        waitFor(() -> port.getStoppedBy().equals("POISON") && mq.queue("ORDERS").isSettledAt(2));
        assertEquals(3, port.getLastFailedDeliveryCount());
        assertTrue(port.getLastFailure().contains("no such customer"), port.getLastFailure());
    }

    @Test
    void theMessageIsMovedAtTheBackoutThreshold() throws JMSException {
        deliver("BOTHRESH(2) BOQNAME(ORDERS.BOQ)", "poison", "good");

        waitForOneMoveTo("ORDERS.BOQ");
        assertEquals(2, port.getLastFailedDeliveryCount());
    }

    @Test
    void aFullBackoutQueueLeadsToTheDeadLetterQueue() throws JMSException {
        deliver("BOTHRESH(2) BOQNAME(FULL)", "poison", "good");

        waitForOneMoveTo("DEAD.LETTERS");
    }

    @Test
    void aRejectedMessageIsMovedAtOnce() throws JMSException {
        deliver("BOTHRESH(0) BOQNAME(ORDERS.BOQ)", " ", "good");

        waitForOneMoveTo("ORDERS.BOQ");
        assertEquals(1, port.getLastFailedDeliveryCount());
    }

    @BeforeEach
    void findPort() throws MalformedObjectNameException {
        port = JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(),
                new ObjectName("io.github.backstop:type=ListenerPort,name=\"LP.ORDERS\""), Port.class);
        waitFor(() -> port.getState().equals("STOPPED"));
    }

    @AfterEach
    void stopPort() {
        port.stop();
        waitFor(() -> port.getState().equals("STOPPED"));
    }

    private void deliver(String queueAttributes, String... orders) throws JMSException {
        mq.queueManager().mqsc("ALTER QLOCAL(ORDERS) " + queueAttributes);
        MQConnectionFactory factory = new MQConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList(mq.host() + '(' + mq.port() + ')');
        try (JMSContext context = factory.createContext()) {
            for (String order : orders) {
                context.createProducer().send(context.createQueue("ORDERS"), order);
            }
        }
        port.start();
    }

    private void waitForOneMoveTo(String queue) {
        waitFor(() -> mq.queue("ORDERS").isSettledAt(0) && mq.queue(queue).isSettledAt(1));
        assertEquals("STARTED", port.getState());
    }

    private static void waitFor(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2)).until(condition);
    }
}
