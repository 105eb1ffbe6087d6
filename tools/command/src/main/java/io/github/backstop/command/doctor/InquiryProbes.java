// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.ra.requeue.QueueInquiry;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;

/** Tries what a port asks the queue manager. The answers of z/OS and IBM i start out in EBCDIC. */
final class InquiryProbes {

    private InquiryProbes() { }

    static String backoutRule(Scratch scratch) throws MQException, ProbeFailure {
        RequeueRule read = QueueInquiry.rule(scratch.manager(), scratch.input());
        RequeueRule expected = new RequeueRule(QueueAttributes.read(scratch.manager(), scratch.input()).threshold(),
                scratch.backout());
        ProbeFailure.unless(read.equals(expected), "a port reads BOTHRESH(" + read.threshold() + ") BOQNAME("
                + read.backoutQueue() + ")");
        return "a port reads BOTHRESH and BOQNAME correctly";
    }

    /** A port finds its consumer's queue manager again by this identifier, to move messages and complete branches. */
    static String identifier(Scratch scratch) throws JMSException, MQException, ProbeFailure {
        try (Connection connection = scratch.connector().connection()) {
            String id = MqConnector.queueManagerId(connection);
            ProbeFailure.unless(!id.isEmpty(), "a JMS connection reports no QMID");
            scratch.connector().baseConnection(id).disconnect();
        }
        return "JMS and the classes for Java report the same QMID";
    }
}
