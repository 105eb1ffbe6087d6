// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import jakarta.jms.JMSException;
import org.junit.jupiter.api.Test;

class MqConnectionsTest {
    @Test
    void backoutAndSubscriptionQueuesAreNotReadAheadEither() throws JMSException {
        assertThat(((MQQueue) MqConnections.queue("BOQ")).getReadAheadAllowed())
                .isEqualTo(WMQConstants.WMQ_READ_AHEAD_ALLOWED_DISABLED);
    }
}
