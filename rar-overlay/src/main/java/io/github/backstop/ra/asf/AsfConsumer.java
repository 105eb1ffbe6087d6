// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.asf;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.ra.inbound.ConsumerType;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.DescriptorBrowser;
import io.github.backstop.ra.inbound.Finder;
import io.github.backstop.ra.inbound.PooledSession;
import io.github.backstop.ra.inbound.QueueAccess;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.List;

/** Consumes through IBM's connection consumer: the application server facilities of Jakarta Messaging. */
public record AsfConsumer(boolean receivesDirectly) implements ConsumerType {

    @Override
    public String name() {
        return "IBM's connection consumer";
    }

    @Override
    public boolean usesLocalTransactions() {
        return false;
    }

    @Override
    public boolean loadsSessions() {
        return true;
    }

    @Override
    public boolean isAcknowledgedOnReceipt(PooledSession session, Message message) {
        try {
            return !session.isXa() && message.getJMSDeliveryMode() == DeliveryMode.NON_PERSISTENT;
        } catch (JMSException e) {
            return true;
        }
    }

    @Override
    public List<Finder> finders(DeliveryLoop loop, QueueAccess access) throws MQException {
        if (access.exclusive()) {
            requireSharing(loop, access);
        }
        return List.of(new AsfFinder(loop));
    }

    /** The client asks for shared input here, so DEFSOPT(EXCL) does no harm, but NOSHARE does. */
    private static void requireSharing(DeliveryLoop loop, QueueAccess access) throws MQException {
        try (DescriptorBrowser first = DescriptorBrowser.open(loop, CMQC.MQOO_INPUT_SHARED)) {
            first.another(CMQC.MQOO_INPUT_SHARED);
        } catch (MQException e) {
            if (e.getReason() != CMQC.MQRC_OBJECT_IN_USE) {
                throw e;
            }
            throw access.refusal("IBM's connection consumer needs two input handles, unlike nonASFTimeout", "SHARE");
        }
    }
}
