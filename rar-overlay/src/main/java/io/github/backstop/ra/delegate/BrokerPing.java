// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.platform.ActiveMqInternals;
import io.github.backstop.platform.ProviderNames;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.requeue.jms.LimitedFactory;
import io.github.backstop.requeue.jms.LimitedFactory.Opened;
import jakarta.jms.Connection;
import jakarta.jms.ExceptionListener;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Session;
import java.util.Optional;

/** Makes one request to a wrapped adapter's broker. Getting a pooled connection alone would not reach it. */
record BrokerPing(DelegateSource source) {
    private static final String ANY_QUEUE = "backstop.ping";
    /** More than the eight connections that Payara opens at once. */
    private static final int MAX_ATTEMPTS = 10;

    String factoryName() {
        return RequeueFactory.name(source.settings());
    }

    /** Returns why the broker did not answer. Empty if it did, or if there is no factory to ask it with. */
    Optional<Sentence> failure() {
        return RequeueFactory.findIfThereIsOne(source.settings())
                .flatMap(factory -> ContextLoader.callAs(factory.type(), () -> failure(factory)));
    }

    private Optional<Sentence> failure(LimitedFactory factory) {
        for (int attempt = 1; ; attempt++) {
            try {
                ping(factory);
                return Optional.empty();
            } catch (JMSSecurityException | InvalidDestinationException refusalIsAnAnswer) {
                return Optional.empty();
            } catch (JMSException | RuntimeException e) {
                if (!ActiveMqInternals.isDeadConnection(e) || attempt == MAX_ATTEMPTS) {
                    return Optional.of(FailureCause.quoting(e.toString(), e));
                }
            }
        }
    }

    private void ping(LimitedFactory factory) throws JMSException {
        try (Opened opened = factory.open(BrokerPing::evictIfDead)) {
            try {
                request(opened.session());
            } catch (JMSException e) {
                evictIfDead(opened.connection(), e);
                throw e;
            }
        }
    }

    /**
     * ActiveMQ reports a failure once. If the pool was not listening yet, as when a proxy accepts a connection and
     * drops it, the pool hands that connection out long after the broker is back. This repeats the report.
     */
    private static void evictIfDead(Connection connection, JMSException failure) {
        if (!ActiveMqInternals.isDeadConnection(failure)) {
            return;
        }
        try {
            ((ExceptionListener) ActiveMqInternals.poolListener(connection)).onException(failure);
        } catch (ReflectiveOperationException | RuntimeException e) {
            failure.addSuppressed(e);
        }
    }

    /** Prefers requests that need no permission and create nothing. */
    private void request(Session session) throws JMSException {
        switch (source.provider()) {
            case ACTIVEMQ -> session.createProducer(null).close();
            case ARTEMIS -> queryQueue(session);
            case IBM -> session.createConsumer(session.createQueue(ANY_QUEUE)).close(); // 2085 is an answer
            case OPENMQ, OTHER -> session.createTemporaryQueue().delete();
        }
    }

    private static void queryQueue(Session session) throws JMSException {
        try {
            session.createQueue(ANY_QUEUE);
        } catch (JMSException e) {
            if (!ProviderNames.saysNoSuchQueue(e)) {
                throw e;
            }
        }
    }
}
