// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import com.ibm.mq.MQException;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.OwnThreads;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.PortScheduler;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Has the port activate IBM's adapter again when that may have stopped reading. The adapter reconnects a few times and
 * then gives up, and it tells nobody of either. While the queue manager is away, the port is stalled. Thread safe.
 */
final class ReaderWatch implements DeliveryObserver, AutoCloseable {
    private static final String ADAPTER = "IBM's adapter";
    private static final Duration SHORTEST = Duration.ofSeconds(1);
    /** Between two looks, and the time that one may take. */
    private static final Duration LONGEST = Duration.ofSeconds(10);
    /** An idle adapter that leaves a message for so many looks has stopped, whatever handles are open. */
    private static final int LOOKS_AT_ONE_MESSAGE = 3;

    private final OwnConnection own;
    private final Activation activation;
    private final BooleanSupplier occupied;
    private final Duration interval;
    private final AtomicBoolean offered = new AtomicBoolean();
    private final AtomicBoolean broke = new AtomicBoolean();
    private volatile boolean closed;
    private volatile PortScheduler.Timer timer = () -> { };
    // guarded by this, which a silent network can keep for minutes
    private final ReaderCheck check;
    private boolean lost;
    private Optional<String> waiting = Optional.empty();
    private int looks;

    /** Connects before the adapter does, so that no outage fits in between. */
    ReaderWatch(OwnConnection own, Activation activation, BooleanSupplier occupied) throws MQException {
        this.own = own;
        this.activation = activation;
        this.occupied = occupied;
        interval = Duration.ofMillis(Math.max(SHORTEST.toMillis(),
                Math.min(LONGEST.toMillis(), activation.settings().recoveryInterval().toMillis())));
        check = new ReaderCheck(own);
        String silence = own.silence;
        if (silence != null) {
            activation.brokerUnreachable(ADAPTER, Sentence.of(silence));
        }
    }

    void start() {
        timer = closed ? timer : activation.time().schedule(interval, () -> OwnThreads.start("reader", own.port, () -> {
            PortScheduler.Timer limit = activation.time().schedule(LONGEST,
                    () -> stall(Sentence.of("no answer within " + LONGEST.toSeconds() + " s")));
            try {
                review();
            } finally {
                limit.cancel();
                start();
            }
        }));
    }

    @Override
    public boolean offered() {
        offered.set(true);
        if (own.silence != null) {
            reads();
        }
        return true;
    }

    @Override
    public void connectionBroke() {
        broke.set(true);
    }

    private synchronized void review() {
        boolean active = offered.getAndSet(false);
        if (broke.getAndSet(false)) {
            lost = true;
        } else if (active) {
            lost = false;
            waiting = Optional.empty();
            reads();
            return;
        }
        look();
    }

    private void look() {
        if (closed) {
            return;
        }
        boolean wasConnected = check.isConnected();
        try {
            judge(check.look());
        } catch (MQException | JMSException | RuntimeException e) {
            lost = true;
            check.disconnect();
            if (wasConnected) {
                look();
            } else {
                stall(MqFailure.sentence(e).between("", MqFailure.loginAdvice(e)));
            }
        }
    }

    private void stall(Sentence why) {
        if (!closed) {
            activation.brokerUnreachable(own.connections.toString(), why);
        }
    }

    private void judge(ReaderCheck.Sight sight) {
        Optional<String> now = occupied.getAsBoolean() ? Optional.empty() : sight.waiting();
        looks = now.isPresent() && now.equals(waiting) ? looks + 1 : 1;
        waiting = now;
        if (lost) {
            reactivate("its connection to " + own.connections + " may have broken");
        } else if (!sight.hasReader()) {
            silent("nobody has queue " + own.queueName() + " open for input");
        } else if (looks >= LOOKS_AT_ONE_MESSAGE) {
            silent("it does not take message " + now.orElseThrow() + " from queue " + own.queueName());
        } else if (now.isEmpty()) {
            reads();
        }
    }

    private void reads() {
        own.silence = null;
        activation.brokerReachable();
    }

    /** The next life stays stalled until it has shown that a new activation has helped. */
    private void silent(String why) {
        if (!closed && activation.isCurrent()) {
            own.silence = why;
            reactivate(why);
        }
    }

    private void reactivate(String why) {
        if (!closed) {
            activation.connectionOutdated(new JMSException(ADAPTER + " is activated again, as " + why));
        }
    }

    @Override
    public void close() {
        closed = true;
        timer.cancel();
        OwnThreads.start("close", own.port, this::disconnect);
    }

    private synchronized void disconnect() {
        check.disconnect();
    }
}
