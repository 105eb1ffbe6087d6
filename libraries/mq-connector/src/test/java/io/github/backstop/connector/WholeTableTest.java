// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import jakarta.jms.JMSException;
import java.net.URI;
import org.junit.jupiter.api.Test;

class WholeTableTest {
    /** Only IBM MQ writes a binary table, so the client's exception is made here. */
    @Test
    void aFailureNamesTheTableInsteadOfTheUnusedDefaultHost() throws Exception {
        JMSException thrown = new JMSException("JMSWMQ0018: Failed to connect with host name 'localhost(1414)'.");
        thrown.setLinkedException(new MQException(CMQC.MQCC_FAILED, CMQC.MQRC_HOST_NOT_AVAILABLE, this));

        ConnectFailure failure = ConnectFailure.ofWholeTable(thrown,
                new Route.Table(URI.create("file:/etc/AMQCLCHL.TAB").toURL())).orElseThrow();

        assertThat(failure).hasMessageContainingAll("AMQCLCHL.TAB", "2538").hasMessageNotContaining("localhost");
    }
}
