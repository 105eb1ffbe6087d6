// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.port.verdict.DeliveryOutcome;
import io.github.backstop.port.verdict.Step;
import io.github.backstop.ra.overlay.BackoutRequeue;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.requeue.jms.AnsweredSend;
import io.github.backstop.requeue.jms.JmsTraits;
import io.github.backstop.requeue.jms.MessageCopy;
import io.github.backstop.requeue.jms.QueueMove;
import io.github.backstop.requeue.jms.RequeueConnection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Instant;
import java.util.Optional;

/** One attempt to move one message, and what the port is told of it. */
final class JmsMove implements BackoutRequeue.Move {
    private final JmsRequeue engine;
    private final Message message;
    private final int failures;

    private String messageId = "";
    private String key = "";
    private QueueMove move; // null if it was not even begun
    private Step end; // null if there was no connection
    private Exception broken;
    private Optional<Instant> expiry = Optional.empty();

    JmsMove(JmsRequeue engine, Message message, int failures) {
        this.engine = engine;
        this.message = message;
        this.failures = failures;
    }

    JmsMove attempt() {
        RequeueConnection connection = engine.connection();
        try {
            messageId = JmsTraits.idOf(message);
            key = Fingerprint.of(JmsTraits.ifNeeded(messageId, message)).key(messageId);
            expiry = Optional.of(message.getJMSExpiration()).filter(millis -> millis > 0).map(Instant::ofEpochMilli);
            move = new QueueMove(engine.request(message, key, failures), connection, engine.source());
            end = connection == null ? move.descend()
                    : ContextLoader.callAs(connection.factoryClass(), () -> move.descend());
        } catch (JMSException | RuntimeException | LinkageError e) {
            broken = e instanceof Exception exception ? exception : new IllegalStateException(e);
        }
        return this;
    }

    @Override
    public boolean isDone() {
        return end instanceof Step.Commit;
    }

    @Override
    public void ended(DeliveryOutcome outcome) {
        if (broken instanceof AnsweredSend.UnansweredException) {
            engine.failed(messageId, Sentence.of(broken.getMessage()));
        } else if (broken instanceof MessageCopy.NotWholeException partial) {
            engine.failed(messageId,
                    partial.withCause(FailureCause.quoting(partial.getCause().toString(), partial.getCause())));
        } else if (broken != null) {
            engine.notConnected(messageId, broken);
        } else if (end instanceof Step.Commit where && outcome == DeliveryOutcome.COMMITTED) {
            engine.moved(messageId, key, failures, where, expiry);
        } else if (end instanceof Step.Commit) {
            engine.rolledBack(messageId, outcome);
        } else {
            String refusals = move.refusals();
            engine.kept(messageId, refusals.isEmpty()
                    ? Sentence.of("the port has neither backoutRequeueQueue nor deadLetterQueue")
                    : Sentence.ofFailure(refusals, refusals, move.refusals(one -> FailureCause.of(one).outline())));
        }
    }
}
