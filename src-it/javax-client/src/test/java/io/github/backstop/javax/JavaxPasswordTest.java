// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.javax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.jms.MQConnectionFactory;
import com.ibm.msg.client.wmq.WMQConstants;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import javax.jms.JMSContext;
import javax.jms.JMSException;
import javax.jms.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients up to 9.3.0 send their password in a shorter structure than later ones. */
@Tag("slow")
class JavaxPasswordTest {

    @Test
    void theClientIsTheVersionThatTheBuildAskedFor() {
        assertThat(MQConnectionFactory.class.getProtectionDomain().getCodeSource().getLocation().getPath())
                .endsWith("allclient-" + System.getProperty("backstop.client.version") + ".jar");
    }

    @Test
    void theRightPasswordConnectsAndAWrongOneIsNotAuthorized() throws JMSException {
        String password = "eightchr";
        try (EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").developerDefaults()
                .developerPasswords(password, null).mqsc("ALTER AUTHINFO(DEV.AUTHINFO) FAILDLAY(0)").start()) {
            MQConnectionFactory factory = new MQConnectionFactory();
            factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
            factory.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
            factory.setChannel("DEV.APP.SVRCONN");
            factory.setBooleanProperty(WMQConstants.USER_AUTHENTICATION_MQCSP, true);

            try (JMSContext context = factory.createContext("app", password)) {
                Queue queue = context.createQueue("DEV.QUEUE.1");
                context.createProducer().send(queue, "hello");
                assertThat(context.createConsumer(queue).receiveBody(String.class, JavaxClient.PATIENCE))
                        .isEqualTo("hello");
            }
            assertThatThrownBy(() -> factory.createContext("app", "wrong")).hasStackTraceContaining("'2035'");
        }
    }
}
