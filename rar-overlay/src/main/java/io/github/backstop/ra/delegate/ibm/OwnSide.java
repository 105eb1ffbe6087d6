// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate.ibm;

import com.ibm.mq.MQException;
import io.github.backstop.ra.inbound.MigrationMode;
import io.github.backstop.ra.overlay.GatedEndpoint;
import io.github.backstop.ra.requeue.PlacesCheck;
import io.github.backstop.ra.requeue.Requeue;
import io.github.backstop.ra.xa.BranchGuard;
import io.github.backstop.ra.xa.RecoveryGuard;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.PortWork;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.transaction.xa.XAResource;

/**
 * One life of a port that delivers through IBM's adapter and has its own connection: the mover, and either the watch
 * of the adapter's consumer or the trial of a pause.
 */
public final class OwnSide {
    private final OwnConnection own;
    private final Activation activation;
    private final AdapterConsumer consumer;
    private final Requeue requeue;
    private AutoCloseable driver = () -> { };

    public OwnSide(OwnConnection own, Activation activation, String bean, AdapterConsumer consumer) {
        this.own = own;
        this.activation = activation;
        this.consumer = consumer;
        requeue = Requeue.of(activation, own.connections, own.port, bean, own.origin(), false);
    }

    /**
     * {@link #close} must follow, even if this throws.
     *
     * @param work     the server's threads, which have its naming context
     * @param occupied see {@link IbmRoute#isOccupied}
     */
    public void open(PortWork work, BooleanSupplier occupied) throws Exception {
        try {
            if (activation.isTrial()) {
                own.identify(); // the queue manager or its BOTHRESH may have changed during the pause
                requeue.connectedTo(own.queueManagerId());
                beginTrial(work);
            } else {
                requeue.connectedTo(own.queueManagerId());
                activation.learn(own.origin().threshold(own.origin().rule(own.connections)));
                RecoveryGuard.SHARED.portStarts(own.settings(),
                        () -> activation.mode().pauses() ? 0 : activation.mode().threshold());
                checkChannel();
                read(occupied);
                new PlacesCheck(own.connections, own.port, own.origin()).run(activation);
            }
        } catch (MQException e) {
            throw own.failure(e);
        }
    }

    /** Only a port that uses selectors needs JMS on its own connection. */
    private void checkChannel() throws NoOwnConnectionException {
        if (activation.mode().pauses() || own.selector != null) {
            try (Connection connection = own.connections.connection()) {
                MigrationMode.warn(own.port, connection);
            } catch (JMSException e) {
                throw own.failure(e);
            }
        }
    }

    private void beginTrial(PortWork work) {
        activation.beginTrial().ifPresent(trial -> {
            SelectingTrial selecting = new SelectingTrial(own, activation, trial, consumer, work, this::endpoints);
            driver = selecting;
            selecting.start();
        });
    }

    private void read(BooleanSupplier occupied) throws Exception {
        ReaderWatch watch = new ReaderWatch(own, activation, occupied);
        driver = watch;
        consumer.open(Optional.empty(), endpoints(watch));
        watch.start();
    }

    /** A commit or a rollback that a broken connection has interrupted is finished on the port's own connection. */
    private AdapterConsumer.Endpoints endpoints(DeliveryObserver observer) {
        BranchGuard branches = BranchGuard.at(own.queueManagerId(), own.settings(), "port " + own.port);
        branches.onBroken(failure -> observer.connectionBroke());
        branches.onUnanswered(failure -> observer.connectionBroke());
        return new AdapterConsumer.Endpoints() {
            @Override
            public MessageEndpoint around(GatedEndpoint endpoint, boolean global) {
                return new MovingEndpoint(own.port, endpoint, global, activation, requeue, observer);
            }

            @Override
            public XAResource guarded(XAResource resource) {
                return branches.wrap(resource);
            }
        };
    }

    /** The put-backs that are still owed come last, when IBM's client can no longer be faster. */
    public void close() throws Exception {
        try {
            driver.close();
            consumer.close();
        } finally {
            requeue.close();
        }
    }
}
