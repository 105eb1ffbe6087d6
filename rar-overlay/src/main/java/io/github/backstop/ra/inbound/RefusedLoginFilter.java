// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.OwnThreads;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.Optional;

/**
 * Hides messages at BOTHRESH from IBM's connection consumer while the port's login is being refused. Any server can
 * take a message there, and each port's consumer would then send the refused login. A new consumer on the open
 * connection needs no login, so the port goes on with one that has a narrower selector. A subscription's selector is
 * fixed, so that consumer reads the managed queue.
 */
public final class RefusedLoginFilter {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** Only poison waits, so the port adds far fewer logins than one that is recovering. */
    static final Duration RETRY = Duration.ofMinutes(15);

    /** The port's connection consumer. */
    public interface Target {
        /** Replaces the consumer. A null selector takes every message. */
        void reopen(PortDestination from, String selector) throws JMSException;
    }

    private final DeliveryLoop loop;
    private final MessageSource source;
    private final PortQueue queue;
    private final Target consumer;

    /** @param queue the port's own, or that of its durable or shared subscription */
    RefusedLoginFilter(DeliveryLoop loop, PortQueue queue, Target consumer) {
        this.loop = loop;
        source = loop.source();
        this.queue = queue;
        this.consumer = consumer;
    }

    /** Watches until the loop closes. */
    void watch() {
        if (queue.origin().knownThreshold() > 0 && sinceRefusal().isPresent() && loop.isOpen()) {
            OwnThreads.start("login", source.port(), this::filter);
        } else if (loop.isOpen()) {
            loop.time().schedule(INTERVAL, this::watch);
        }
    }

    private Optional<Duration> sinceRefusal() {
        return MqConnections.sinceRefusal(loop.connection());
    }

    private void filter() {
        int threshold = queue.origin().knownThreshold();
        boolean subscribes = source.destination() instanceof PortTopic;
        String selector = JmsLookup.below(threshold, subscribes ? null : source.selector());
        try {
            if (loop.reports.reconnectForNewSecret() || (subscribes && !holdSubscription(selector))) {
                return;
            }
            consumer.reopen(queue, selector);
            loop.consumerLogin.setFiltered(true);
            if (awaitAcceptedLogin(threshold)) {
                loop.consumerLogin.setFiltered(false);
                consumer.reopen(source.destination(), source.selector());
                InboundLog.POISON_MOVES.log(source.port());
                watch();
            }
        } catch (JMSException | RuntimeException | Error e) {
            if (loop.isOpen()) {
                loop.reports.connectionLost(e);
            }
        }
    }

    /** Returns false if the subscription's queue cannot be read by name. */
    private boolean holdSubscription(String selector) throws JMSException {
        PooledSession session = loop.takeSession();
        try {
            queue.consumer(session.jms(), selector).close();
            if (source.destination().isNonDurable()) {
                session.keptConsumer(source.selector()); // it never receives, but the subscription needs a subscriber
            }
            return true;
        } catch (JMSException e) { // the port still delivers, and doctor prints the grant
            AdapterMessage.PROVIDER_ERROR.debug(source.port(), MqFailure.of(e).text());
            return false;
        } finally {
            loop.giveBack(session);
        }
    }

    /** Returns false if the loop closes first. */
    private boolean awaitAcceptedLogin(int threshold) {
        if (!loop.isOpen()) {
            return false;
        }
        loop.activation.poisonWaits("its login was refused, so messages at BOTHRESH stay on the queue");
        InboundLog.POISON_WAITS.log(source.port(), threshold);
        long nextTry = loop.time().nanos();
        Duration lastAge = RETRY;
        try {
            for (Optional<Duration> age = sinceRefusal(); age.isPresent(); age = sinceRefusal()) {
                if (!loop.isOpen() || loop.reports.reconnectForNewSecret()) {
                    return false;
                }
                long now = loop.time().nanos();
                if (age.get().compareTo(lastAge) < 0) { // a newer refusal, to whichever port
                    nextTry = now + RETRY.minus(age.get()).toNanos();
                }
                lastAge = age.get();
                if (now - nextTry >= 0) {
                    nextTry = now + RETRY.toNanos();
                    MqConnections.tryLogin(loop.connection());
                }
                loop.pause(INTERVAL);
            }
            return loop.isOpen();
        } finally {
            loop.activation.poisonWaits("");
        }
    }
}
