// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

/** During a rolling upgrade, a console reads the queues through the adapters of other servers. */
public class ScannedMessageTest {

    /** The fields of 0.5.0. */
    public record Released(String name, String messageId, String fingerprint, String correlationId, long time,
            int length, String format, String jmsDestination, ScannedMessage.DeadLetterInfo deadLetter,
            String exceptionClass, String frame, String detail, boolean matches) { }

    public interface ReleasedMXBean {
        List<Released> scan(String session, String queue, ContentFilter filter);
    }

    /** The fields of 0.9.0. */
    public record WithTopic(String name, String messageId, String fingerprint, String correlationId, long time,
            int length, String format, String jmsDestination, ScannedMessage.DeadLetterInfo deadLetter,
            String exceptionClass, String frame, String detail, boolean matches, long expiresAt, String topic) { }

    public interface WithTopicMXBean {
        List<WithTopic> scan(String session, String queue, ContentFilter filter);
    }

    @Test
    void aScanWithoutCorrelIdsKeepsItsTopics() throws JMException {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        ObjectName name = new ObjectName("test:type=QueueAccess");
        WithTopicMXBean adapter = (session, queue, filter) ->
                List.of(new WithTopic("m", "ID:1", "", "", 1, 2, "MQSTR", "", null, "", "", "", true, 0, "news"));
        server.registerMBean(adapter, name);

        assertThat(JMX.newMXBeanProxy(server, name, QueueAccessMXBean.class).scan("s", "BOQ", ContentFilter.NONE))
                .flatMap(ScannedMessage::topic, ScannedMessage::correlId).containsExactly("news", "");
    }

    @Test
    void theScanOfAnOlderAdapterHasNoExpiry() throws JMException {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        ObjectName name = new ObjectName("test:type=QueueAccess");
        ReleasedMXBean adapter = (session, queue, filter) ->
                List.of(new Released("m", "ID:1", "", "", 1, 2, "MQSTR", "", null, "", "", "", true));
        server.registerMBean(adapter, name);

        assertThat(JMX.newMXBeanProxy(server, name, QueueAccessMXBean.class).scan("s", "BOQ", ContentFilter.NONE))
                .containsExactly(new ScannedMessage("m", "ID:1", "", "", 1, 2, "MQSTR", "", null, "", "", "", true, 0));
    }
}
