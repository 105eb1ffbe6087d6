// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.connector.SubscriptionTerms;
import io.github.backstop.ra.config.AdapterProperties;
import io.github.backstop.ra.delegate.ibm.AdapterSubscription;
import io.github.backstop.ra.delegate.ibm.NoOwnConnectionException;
import io.github.backstop.ra.delegate.ibm.NoOwnConnectionException.Kind;
import io.github.backstop.ra.inbound.LastSubscription;
import io.github.backstop.ra.inbound.WantedSubscription;
import io.github.backstop.ra.support.AdapterMessage;
import jakarta.resource.spi.ActivationSpec;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps a wrapped adapter from deleting a durable subscription's backlog. JMS cannot look at a subscription without
 * that risk, so only IBM MQ is asked. Elsewhere the file decides, and any change is refused.
 */
final class WrappedSubscription {
    private final String port;
    private final Optional<IbmSpec> ibm;
    private final WantedSubscription wanted;
    private final LastSubscription last;

    private WrappedSubscription(String port, Optional<IbmSpec> ibm, WantedSubscription wanted, Path stateDirectory) {
        this.port = port;
        this.ibm = ibm;
        this.wanted = wanted;
        last = new LastSubscription(port, stateDirectory, wanted);
    }

    /** Returns empty unless the specification has a durable subscription. */
    static Optional<WrappedSubscription> of(String port, DelegateSource source, ActivationSpec spec,
                                            Path stateDirectory) {
        if (!source.isOnTopic(spec) || !DelegateSource.isDurable(spec)) {
            return Optional.empty();
        }
        BeanProperties properties = new BeanProperties(spec, "");
        SubscriptionTerms terms = new SubscriptionTerms(source.topic().orElse(""),
                properties.find(AdapterProperties.MESSAGE_SELECTOR.name()).orElse(""), "");
        WantedSubscription wanted = new WantedSubscription(DelegateSource.clientId(spec).orElse(""),
                properties.get(AdapterProperties.SUBSCRIPTION_NAME.name()), true, terms);
        return Optional.of(new WrappedSubscription(port,
                source.provider() == Provider.IBM ? Optional.of(new IbmSpec(spec)) : Optional.empty(), wanted,
                stateDirectory));
    }

    /**
     * Call it before the adapter activates the endpoint.
     *
     * @throws InvalidPropertyException if subscribing may delete publications that wait
     * @throws NoOwnConnectionException if a later attempt may get an answer
     */
    void requireNoLoss(boolean adapterRetries) throws NoOwnConnectionException {
        if (ibm.isPresent() && isAnswered(ibm.get(), adapterRetries)) {
            return;
        }
        Optional<LastSubscription.Saved> changed = last.ifChanged(scope());
        if (changed.isPresent()) {
            throw wanted.refusal(changed.get().terms(), "any queued messages",
                    "delete " + changed.get().file() + " once none is queued");
        }
    }

    private boolean isAnswered(IbmSpec spec, boolean adapterRetries) throws NoOwnConnectionException {
        try {
            AdapterSubscription.requireNoLoss(spec.connectionForQuestion(), wanted, adapterRetries);
            return true;
        } catch (NoOwnConnectionException | LinkageError e) { // the archive may lack IBM's client
            if (e instanceof NoOwnConnectionException none && none.kind() == Kind.UNREACHABLE) {
                throw none;
            }
            AdapterMessage.PROVIDER_ERROR.debug(port, e);
            return false;
        }
    }

    /** Call it when the adapter has activated the endpoint. */
    void subscribed() {
        last.subscribed("", scope());
    }

    /** An adapter does not say which broker it has reached, and two ports on two brokers may use the same names. */
    private String scope() {
        return "port " + port;
    }
}
