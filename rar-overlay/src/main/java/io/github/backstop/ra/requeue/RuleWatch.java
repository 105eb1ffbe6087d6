// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.requeue;

import com.ibm.mq.MQException;
import io.github.backstop.port.config.RequeueEngine;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.runtime.Activation;
import java.time.Duration;

/**
 * Opens a port's consumer anew when BOTHRESH or BOQNAME has been altered. Each consumer of IBM's client reads them for
 * itself (A15), so the client could otherwise move a message that the port is still retrying, and drop its headers.
 * The queue is asked only while messages fail. Thread safe.
 */
final class RuleWatch {
    private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(1);

    private final Activation activation;
    private final SourceQueue source;
    private final MoverConnection connection;
    private final Runnable forgetRule;
    private volatile boolean ended;
    private volatile long nextCheckNanos;

    RuleWatch(Activation activation, SourceQueue source, MoverConnection connection, Runnable forgetRule) {
        this.activation = activation;
        this.source = source;
        this.connection = connection;
        this.forgetRule = forgetRule;
        nextCheckNanos = activation.time().nanos();
        // Each trial reads the values itself, and a non-durable subscription would end with its consumer.
        ended = activation.settings().engine() == RequeueEngine.IBM || activation.isTrial() || source.isNonDurable();
    }

    /** Call it before a message that has failed is moved or got again. Other callers wait for the answer. */
    void check() {
        if (isDue()) {
            synchronized (this) {
                if (isDue()) {
                    ask();
                    nextCheckNanos = activation.time().nanos() + BETWEEN_CHECKS.toNanos();
                }
            }
        }
    }

    /** A later life shares the source, and must find a change itself. */
    private boolean isDue() {
        return !ended && activation.time().nanos() - nextCheckNanos >= 0 && !source.name().isEmpty()
                && activation.isCurrent();
    }

    private void ask() {
        try {
            if (connection.call(source::renewRule)) {
                forgetRule.run();
                AdapterMessage.QUEUE_ALTERED.log(source.port(), source);
                activation.queueAltered();
            }
        } catch (MQException e) {
            MqFailure failure = MqFailure.of(e);
            // The queue manager would log each further refusal.
            ended = !failure.isChannelFull() && !failure.isPassing();
            AdapterMessage.PROVIDER_ERROR.debug(source.port(), failure.text());
        }
    }
}
