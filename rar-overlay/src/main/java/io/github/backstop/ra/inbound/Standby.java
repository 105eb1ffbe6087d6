// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.retry.Trial;
import jakarta.jms.JMSException;
import java.time.Duration;

/**
 * Waits for an exclusive queue that another consumer has open, usually the same port on another server. That is how
 * IBM MQ keeps the order across servers, so the port counts as started.
 */
final class Standby {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** One attempt to become the queue's consumer. */
    interface Takeover {
        boolean succeeds() throws JMSException, MQException;
    }

    private final DeliveryLoop loop;

    Standby(DeliveryLoop loop) {
        this.loop = loop;
    }

    /** Returns at once, and goes on trying until the loop closes. */
    void until(Takeover takeover) {
        Activation activation = loop.activation;
        if (loop.type() instanceof TrialConsumer) {
            // The outage is now the other server's to wait out.
            activation.beginTrial().ifPresent(trial -> trial.giveUp(Trial.Result.NO_EVIDENCE));
            activation.trialEnded();
            return;
        }
        activation.standsBy(true);
        InboundLog.STANDBY.log(loop.source().port(), loop.source().queue().name());
        loop.onOwnThread(() -> {
            try {
                await(takeover);
            } catch (JMSException | MQException | InvalidPropertyException e) {
                if (MqFailure.of(e).kind() == MqFailure.Kind.CONNECTION_LOST) {
                    throw e;
                }
                activation.takeoverFailed(); // the new opening reports what still fails
            }
        }, () -> activation.standsBy(false));
    }

    private void await(Takeover takeover) throws JMSException, MQException {
        do {
            loop.pause(INTERVAL);
        } while (loop.isOpen() && !takeover.succeeds());
        if (loop.isOpen() && !loop.reports.isLost()) {
            loop.activation.tookOver();
            InboundLog.TOOK_OVER.log(loop.source().port(), loop.source().queue().name());
        }
    }
}
