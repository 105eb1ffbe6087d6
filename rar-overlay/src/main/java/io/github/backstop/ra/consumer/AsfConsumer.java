// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.jms.MQDestination;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.port.config.RequeueEngine;
import io.github.backstop.port.rules.ConsumerChoice;
import io.github.backstop.port.verdict.EngineChoice;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.ra.inbound.ConsumerType;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.DescriptorBrowser;
import io.github.backstop.ra.inbound.Finder;
import io.github.backstop.ra.inbound.JmsLookup;
import io.github.backstop.ra.inbound.ManagedQueue;
import io.github.backstop.ra.inbound.PooledSession;
import io.github.backstop.ra.inbound.PortQueue;
import io.github.backstop.ra.inbound.PortTopic;
import io.github.backstop.ra.inbound.QueueAccess;
import io.github.backstop.ra.support.AdapterMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Consumes through IBM's connection consumer: the application server facilities of Jakarta Messaging. */
public record AsfConsumer(boolean receivesDirectly) implements ConsumerType {
    private static final Duration HOLD = Duration.ofSeconds(1);

    @Override
    public String name() {
        return "IBM's connection consumer";
    }

    @Override
    public boolean loadsSessions() {
        return true;
    }

    /**
     * Gives way to the port's own consumer where this one would move messages before the port can. That one cannot
     * serve several sessions on an exclusive queue, and it gets messages by id. A non-durable subscriber gets
     * {@link SubscriberSessions} where this one's first move would fail.
     */
    @Override
    public ConsumerType forQueue(DeliveryLoop loop, PooledSession first, QueueAccess access, boolean xa)
            throws JMSException {
        if (loop.source().destination() instanceof PortTopic topic && topic.isNonDurable()
                && loop.settings().engine() != RequeueEngine.IBM && !ManagedQueue.opensByName(loop.source(), first)) {
            return new SubscriberSessions(topic.sharedBySessions());
        }
        if (!(loop.source().destination() instanceof PortQueue queue)
                || !EngineChoice.dependsOnQueue(loop.settings())) {
            return this;
        }
        Optional<RequeueRule> rule = access.exclusive() || !access.byId() ? Optional.empty()
                : loop.requeue().clientsRule();
        rule.ifPresent(found -> loop.activation().learn(queue.origin().threshold(found)));
        loop.activation().learn(new ConsumerChoice(queue.origin().queueManagerId(), rule));
        if (rule.isEmpty() || !EngineChoice.replacesClient(loop.settings(), rule.get())) {
            return this;
        }
        // Other ports' selectors matter only with messageRetention=false, which never gets this consumer.
        return new MarkingConsumer(Optional::empty, receivesDirectly, loop.time()::millis);
    }

    @Override
    public List<Finder> finders(DeliveryLoop loop, QueueAccess access) throws JMSException, MQException {
        if (access.exclusive()) {
            requireSharing(loop, access);
            if (loop.settings().maximumSessions() == 1) {
                outlastOtherStarts(loop);
            }
        }
        if (loop.source().destination() instanceof PortTopic topic) {
            warnOfIgnoredSettings(loop, (MQDestination) topic.topic());
        }
        return List.of(new AsfFinder(loop));
    }

    private static void warnOfIgnoredSettings(DeliveryLoop loop, MQDestination topic) throws JMSException {
        if (topic.getReceiveConversion() == WMQConstants.WMQ_RECEIVE_CONVERSION_QMGR) {
            warn(loop, "receiveConversion=QMGR with receiveCCSID=" + topic.getReceiveCCSID());
        }
        if (topic.getMessageBodyStyle() == WMQConstants.WMQ_MESSAGE_BODY_MQ) {
            warn(loop, "MSGBODY=MQ");
        }
        if (topic.getMQMDReadEnabled()) {
            warn(loop, "MDREAD=YES");
        }
    }

    private static void warn(DeliveryLoop loop, String setting) {
        loop.activation().warned(AdapterMessage.IGNORED_ON_TOPIC.logged(loop.source().port(), setting));
    }

    /** The client asks for shared input here, so DEFSOPT(EXCL) does no harm, but NOSHARE does. */
    private static void requireSharing(DeliveryLoop loop, QueueAccess access) throws MQException {
        try (DescriptorBrowser first = DescriptorBrowser.open(loop, CMQC.MQOO_INPUT_SHARED)) {
            try {
                first.another(CMQC.MQOO_INPUT_SHARED);
            } catch (MQException e) {
                if (e.getReason() != CMQC.MQRC_OBJECT_IN_USE) {
                    throw e;
                }
                throw access.refusal("IBM's connection consumer needs two input handles, unlike nonASFTimeout",
                        "SHARE");
            }
        }
    }

    /**
     * Shared handles keep a later probe out, but not a server that has just made its own. So each holds the queue for
     * longer than another needs to get from here to its consumer, and that one then finds the queue in use.
     */
    private static void outlastOtherStarts(DeliveryLoop loop) throws JMSException {
        try (Session session = loop.connection().createSession()) {
            loop.source().destination().consumer(session, JmsLookup.NO_MESSAGE);
            loop.pause(HOLD);
        }
    }
}
