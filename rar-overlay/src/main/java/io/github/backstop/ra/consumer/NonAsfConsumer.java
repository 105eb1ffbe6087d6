// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.consumer;

import io.github.backstop.ra.inbound.ConsumerType;
import io.github.backstop.ra.inbound.DeliveryLoop;
import io.github.backstop.ra.inbound.Finder;
import io.github.backstop.ra.inbound.PooledSession;
import io.github.backstop.ra.inbound.QueueAccess;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.XAConnection;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Consumes with one blocking receive per session.
 *
 * @param timeout         of one wait: a transaction lasts that long when nothing comes
 * @param rollbackEnabled for beans without a transaction: whether a message comes back when the bean fails
 * @param nonDurable      whether closing a session would end a subscription
 * @param batches         whether maximumMessages applies
 */
public record NonAsfConsumer(Duration timeout, boolean rollbackEnabled, boolean nonDurable, boolean batches)
        implements ConsumerType {

    /** For a port that gets such sessions without nonASFTimeout. */
    static final Duration USUAL_TIMEOUT = Duration.ofSeconds(5);

    @Override
    public String name() {
        return "sessions of the port's own (nonASFTimeout)";
    }

    /** A session without a transaction must be closed to put an unreadable message back. */
    @Override
    public boolean usesLocalTransactions() {
        return rollbackEnabled || nonDurable;
    }

    @Override
    public boolean keepsUnmovableMessages() {
        return true;
    }

    @Override
    public boolean needsAllSessions() {
        return true;
    }

    /** Opens the consumer now: a started port has subscribed, and its selector has been accepted. */
    @Override
    public void prepare(PooledSession session) throws JMSException {
        session.consumer();
    }

    @Override
    public boolean isAcknowledgedOnReceipt(PooledSession session, Message message) {
        return !session.isXa() && !rollbackEnabled;
    }

    @Override
    public List<Finder> finders(DeliveryLoop loop, QueueAccess access) {
        int sessions = loop.settings().maximumSessions();
        PoisonSweep sweep = new PoisonSweep(loop, rollbackEnabled || loop.connection() instanceof XAConnection);
        return Stream.<Finder>generate(() -> new ReceivingFinder(loop, this, access, sweep)).limit(sessions).toList();
    }
}
