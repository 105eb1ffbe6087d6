// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.rules.DestinationFacts;
import io.github.backstop.port.rules.Fact;
import io.github.backstop.port.rules.PortKind;
import io.github.backstop.port.rules.StartRules;
import io.github.backstop.ra.delegate.ibm.AdapterConsumer;
import io.github.backstop.ra.delegate.ibm.AdapterTarget;
import io.github.backstop.ra.delegate.ibm.IbmRoute;
import io.github.backstop.ra.delegate.ibm.NoOwnConnectionException;
import io.github.backstop.ra.delegate.ibm.NoOwnConnectionException.Kind;
import io.github.backstop.ra.delegate.ibm.OwnConnection;
import io.github.backstop.ra.delegate.ibm.OwnSide;
import io.github.backstop.ra.inbound.JmsLookup;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.Delegate;
import java.time.Duration;
import java.util.Optional;

/**
 * IBM's adapter behind a port. The adapter delivers, and the port does everything else on a connection of its own.
 * Where it cannot have one, the adapter is treated like any other provider's.
 */
final class IbmAdapter implements Delegate {
    private static final Duration OPERATORS_WAIT = Duration.ofSeconds(60);

    private final WrappedAdapter wrapped;
    private final IbmRoute route;
    // the port calls from one thread at a time, but not always from the same one
    private volatile OwnSide side;
    private volatile Optional<JmsOnly> jmsOnly = Optional.empty(); // the attempts of a pause do not choose again

    IbmAdapter(WrappedAdapter wrapped, IbmRoute route) {
        this.wrapped = wrapped;
        this.route = route;
    }

    /** Operators need the queues of a port that has never started, too. */
    void decideWhileStopped(PortSettings settings) {
        new DetachedCalls(wrapped.work, OPERATORS_WAIT).call(fate -> {
            try {
                route.connect(wrapped.source.ibmTarget(wrapped.adapters, settings), settings, false);
            } catch (Exception e) {
                AdapterMessage.PROVIDER_ERROR.debug(wrapped.port, e);
                if (e instanceof NoOwnConnectionException none && none.kind() != Kind.UNREACHABLE) {
                    route.useJms();
                }
            }
            return null;
        });
    }

    @Override
    public void activate(Activation activation) throws Exception {
        try {
            Optional<OwnConnection> own = activation.isTrial() ? route.connection(activation.settings())
                    : choose(activation);
            if (own.isPresent()) {
                open(own.get(), activation);
            } else {
                jmsOnly.ifPresent(activation::learnAndCheck);
                wrapped.activate(activation);
            }
        } catch (NoOwnConnectionException e) {
            if (e.kind() == Kind.NOT_ATTEMPTED) {
                activation.notAttempted();
            }
            throw e;
        }
    }

    private Optional<OwnConnection> choose(Activation activation) throws Exception {
        try {
            AdapterTarget target = wrapped.source.ibmTarget(wrapped.adapters, activation.settings());
            return Optional.of(route.hasConnected() ? connect(target, activation) : connectFirst(target, activation));
        } catch (NoOwnConnectionException e) {
            // What has worked will work again. With start-up retries, the adapter's success says nothing.
            if (e.kind() != Kind.SETTINGS && (route.hasConnected()
                    || (e.kind() == Kind.UNREACHABLE && wrapped.source.retriesAtStartUp(wrapped.adapters)))) {
                throw e;
            }
            if (route.useJms()) {
                activation.queueThreshold(0); // the port has to ask again what its consumer can do
            }
            if (!activation.isRecovery()) {
                DelegateMessage.NO_OWN_CONNECTION.log(wrapped.port, e.getMessage());
            }
            jmsOnly = Optional.of(new JmsOnly(e.getMessage(), activation.settings()));
            return Optional.empty();
        }
    }

    /** The port has no connection of its own. With other places for dead letters than it tried, it may get one. */
    private record JmsOnly(String why, PortSettings tried) implements Fact {
        @Override
        public void check(PortSettings settings, DestinationFacts known) {
            if (!settings.deadLetterQueue().equals(tried.deadLetterQueue())
                    || settings.discardMessage() != tried.discardMessage()) {
                return;
            }
            try {
                new StartRules(new PortKind(PortKind.Source.WRAPPED_ADAPTER, false, false, false)).check(settings);
            } catch (InvalidPropertyException e) {
                throw new InvalidPropertyException(e.property(), e.value(),
                        e.allowed() + "; the port has no MQ connection of its own, because " + why);
            }
        }
    }

    private OwnConnection connect(AdapterTarget target, Activation activation) throws NoOwnConnectionException {
        return route.connect(target, activation.settings(), !activation.isRecovery());
    }

    /** Only the adapter's success tells settings that the port cannot copy from an outage or a wrong password. */
    private OwnConnection connectFirst(AdapterTarget target, Activation activation) throws Exception {
        tryAdapter(activation);
        try {
            return connect(target, activation);
        } catch (NoOwnConnectionException e) {
            if (e.kind() != Kind.UNREACHABLE) {
                throw e;
            }
            tryAdapter(activation); // the outage may have begun in between
            return connect(target, activation);
        }
    }

    private void tryAdapter(Activation activation) throws Exception {
        wrapped.activateOnly(activation, Optional.of(JmsLookup.NO_MESSAGE), (endpoint, global) -> endpoint);
        wrapped.deactivate();
    }

    private void open(OwnConnection own, Activation activation) throws Exception {
        PortSettings settings = activation.settings();
        if (!activation.mode().isTimed() && JmsRequeue.isWanted(settings)) {
            ProviderLimit.ofBothresh(own.origin().knownThreshold(), own.queueName())
                    .ifPresent(limit -> limit.checkCounts(settings));
        }
        OwnSide fresh = new OwnSide(own, activation, wrapped.beanName, new AdapterConsumer() {
            @Override
            public void open(Optional<String> selector, Endpoints endpoints) throws Exception {
                wrapped.activateOnly(activation, selector, endpoints);
            }

            @Override
            public void close() throws Exception {
                wrapped.deactivate();
            }
        });
        try {
            fresh.open(wrapped.work, () -> route.isOccupied(wrapped.factory));
            side = fresh;
        } finally {
            if (side != fresh) {
                fresh.close();
            }
        }
    }

    @Override
    public void deactivate() throws Exception {
        OwnSide old = side;
        side = null;
        if (old == null) {
            wrapped.deactivate();
        } else {
            old.close();
        }
    }

    @Override
    public boolean choosesMessages(PortSettings settings) {
        return route.connection(settings).isPresent();
    }

    @Override
    public String consumer() {
        return wrapped.consumer();
    }
}
