// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.util.List;
import org.junit.jupiter.api.Test;

@ClientTest
class CompressionTest {

    @Test
    void aClientThatPrefersCompressionDoesWithout() throws JMSException {
        try (EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q)").start();
                JMSContext context = new JmsClient(new RunningQueueManager(mq)).with(factory -> {
                    factory.setHdrCompList(List.of(WMQConstants.WMQ_COMPHDR_SYSTEM, WMQConstants.WMQ_COMPHDR_NONE));
                    factory.setMsgCompList(List.of(WMQConstants.WMQ_COMPMSG_ZLIBFAST, WMQConstants.WMQ_COMPMSG_NONE));
                }).context()) {
            String text = "compressible ".repeat(10_000);
            context.createProducer().send(context.createQueue("Q"), text);

            assertThat(context.createConsumer(context.createQueue("Q")).receiveBody(String.class, JmsClient.PATIENCE))
                    .isEqualTo(text);
        }
    }
}
