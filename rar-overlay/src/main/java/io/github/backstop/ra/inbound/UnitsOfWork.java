// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.verdict.RetryPolicy;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.xa.RecoveryGuard;
import jakarta.jms.JMSException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/**
 * Decides whether one start of a port may use batches and local transactions. Either can back a good message out once,
 * so both take only new messages, and only where one backout does no harm. Thread safe.
 */
final class UnitsOfWork {

    private final DeliveryLoop loop;
    private final AtomicBoolean wantsLocal;
    private volatile int batchSize = 1;
    private volatile boolean local;
    private OptionalInt threshold; // guarded by this; null until it is needed

    /** @param wantsLocal outlives the loop, and is cleared when the bean turns out to use a second resource */
    UnitsOfWork(DeliveryLoop loop, AtomicBoolean wantsLocal) {
        this.loop = loop;
        this.wantsLocal = wantsLocal;
    }

    /** Call it before the first delivery. Warns of settings that cannot take effect, and may refuse the start. */
    void decide(boolean xa) throws JMSException {
        if (loop.type() instanceof TrialConsumer) {
            return;
        }
        if (!loop.factory.isLocal()) {
            guardRecovery();
        }
        String port = loop.source().port();
        int wanted = loop.wantedBatchSize();
        if (xa && wanted > 1) {
            obstacle().or(() -> Optional.of("the server offers no transaction registry")
                            .filter(why -> !loop.factory.hasRegistry()))
                    .ifPresentOrElse(why -> loop.activation.warned(
                            AdapterMessage.MESSAGES_FORCED.logged(port, wanted, why)), () -> batchSize = wanted);
        }
        if (wantsLocal.get()) {
            (xa ? obstacle() : Optional.of("the bean has no container transaction"))
                    .ifPresentOrElse(why -> InboundLog.NO_LOCAL_TRANSACTION.log(port, why), () -> local = true);
        }
    }

    private void guardRecovery() throws JMSException {
        ConnectionSettings connection = loop.source().connections().settings();
        IntSupplier lowest = loop.mode()::threshold;
        if (loop.mode().pauses()) {
            lowest = () -> 0; // such a port puts a message back with a new count
        } else if (loop.source().destination() instanceof PortQueue) {
            // The inquiry needs another connection, for which a port on a sound server must not wait.
            lowest = () -> RecoveryGuard.SHARED.mayRefuse(connection) ? threshold().orElse(0) : 0;
        } else if (!loop.source().destination().isNonDurable() && RecoveryGuard.SHARED.mayRefuse(connection)) {
            // only a subscriber learns the queue's name
            PortQueue queue = ManagedQueue.subscribe(loop.source(), loop.connection());
            lowest = () -> inquire(queue).orElseGet(loop.mode()::threshold);
        }
        RecoveryGuard.SHARED.portStarts(connection, lowest);
    }

    private Optional<String> obstacle() {
        PortSettings settings = loop.settings();
        if (!loop.direct().isPossible()) {
            return Optional.of("sessions cannot receive directly from a topic, from an exclusive queue or with "
                    + "directReceive=false");
        } else if (threshold().isEmpty()) {
            return Optional.of("the queue's BOTHRESH cannot be inquired");
        } else if (threshold().getAsInt() == 1) {
            return Optional.of("with a backout threshold of 1, another's rollback would move a good message");
        } else if (threshold().getAsInt() == 2 && loop.mode().pauses()) {
            // They would count as new again, so the same batch could fail for ever.
            return Optional.of("with a backout threshold of 2 and retryFor or outageDetection, another's rollback "
                    + "would put good messages back at the end of the queue");
        } else if (settings.stopBeforeDelivery() && RetryPolicy.of(settings).deliveriesBeforeStop().orElse(2) < 2) {
            return Optional.of("with stopBeforeDelivery and a limit of one delivery, another's rollback would stop the "
                    + "port at a good message");
        }
        return Optional.empty();
    }

    /** Returns the lower of the port's and the queue's threshold; 0 for never, empty if the queue cannot be asked. */
    synchronized OptionalInt threshold() {
        if (threshold == null) {
            threshold = inquire(loop.source().queue());
        }
        return threshold;
    }

    private OptionalInt inquire(PortQueue queue) {
        try {
            int ofQueue = queue.origin().rule(loop.source().connections()).threshold();
            return OptionalInt.of(IntStream.of(ofQueue, loop.settings().backoutThreshold())
                    .filter(value -> value > 0).min().orElse(0));
        } catch (MQException e) { // the check of the port's queues warns of it
            AdapterMessage.INQUIRY_FAILED.debug(loop.source().port(), queue.name(), MqFailure.of(e).text());
            return OptionalInt.empty();
        }
    }

    /** Returns the most messages in one container transaction. */
    int batchSize() {
        return batchSize;
    }

    /** Returns whether a backlog is delivered in local transactions. */
    boolean isLocal() {
        return local && wantsLocal.get();
    }

    /** The server has asked a session to prepare. The port uses XA until its bean is activated again. */
    void secondResourceJoined() {
        if (local && wantsLocal.compareAndSet(true, false)) {
            InboundLog.NO_LOCAL_TRANSACTION.log(loop.source().port(), "the bean uses a second resource");
        }
    }

    void localSessionRefused(String why) {
        local = false;
        InboundLog.NO_LOCAL_TRANSACTION.log(loop.source().port(), "a further session was refused: " + why);
    }
}
