// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import io.github.backstop.port.message.MessageRefusedException;
import io.github.backstop.ra.config.AdapterProperties;
import io.github.backstop.requeue.jms.JmsTraits;
import io.github.backstop.requeue.jms.LimitedFactory.Opened;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.ExpiryPoll.Expiring;
import io.github.backstop.runtime.PortWork;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.resource.spi.ActivationSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Lets one bean's messages pass a failing one that they would expire behind. It finds them with a browser, and selects
 * them for the adapter, which then delivers them like any other. Nothing is copied.
 */
final class JmsPassing {
    private final DelegateSource source;
    private final ActivationSpec activationSpec;
    private final BeanProperties spec;
    private final FactoryCalls calls;
    private final Optional<String> own;
    private final boolean onQueue;

    /** @param spec with the bean's own selector */
    JmsPassing(DelegateSource source, ActivationSpec spec, PortWork work) {
        this.source = source;
        activationSpec = spec;
        this.spec = new BeanProperties(spec, "");
        calls = new FactoryCalls(source.settings(), work);
        own = this.spec.find(AdapterProperties.MESSAGE_SELECTOR.name());
        // Another selector would delete a durable subscription, and an adapter may assume a topic if it has no type.
        onQueue = !source.isOnTopic(spec) && (!DelegateSource.isDurable(spec)
                || this.spec.get(AdapterProperties.DESTINATION_TYPE.name()).endsWith("Queue"));
    }

    /** Lets the port look for such messages if it has to wait. JMS cannot browse a subscription. */
    void offerTo(Activation activation) {
        if (onQueue) {
            activation.browsesWith(source.destination() + "/" + own.orElse(""), this::expiringBefore);
        }
    }

    boolean canSelect() {
        return onQueue && spec.has(AdapterProperties.MESSAGE_SELECTOR.name());
    }

    /** Restricts the specification to the messages that any of the selectors matches. Returns what undoes that. */
    Runnable select(List<String> selectors) {
        String selector = ofBean(String.join(" OR ", selectors));
        return source.provider() == Provider.IBM ? new IbmSpec(activationSpec).select(selector)
                : spec.replace(AdapterProperties.MESSAGE_SELECTOR.name(), selector);
    }

    private String ofBean(String selector) {
        return own.map(beans -> "(" + beans + ") AND (" + selector + ")").orElse(selector);
    }

    /** IBM's browser moves a message at BOTHRESH. That does no harm here, because the next retry would do so too. */
    private List<Expiring> expiringBefore(Instant time) {
        if (!canSelect()) {
            throw new MessageRefusedException("the adapter has no property messageSelector, by which they could pass");
        }
        String selector = !source.provider().selectsByExpiration() ? own.orElse(null)
                : ofBean("JMSExpiration > 0 AND JMSExpiration < " + time.toEpochMilli());
        return calls.on((factory, fate) -> {
            JmsPlace queue = new JmsPlace(source.queue(), null);
            try (Opened opened = factory.open()) {
                return queue.look(opened.started(), selector, Integer.MAX_VALUE, message -> {
                    fate.answered();
                    return expiring(message).filter(found -> found.expires().isBefore(time));
                }).stream().flatMap(Optional::stream).toList();
            }
        });
    }

    private Optional<Expiring> expiring(Message message) throws JMSException {
        long expires = message == null ? 0 : message.getJMSExpiration();
        String id = expires == 0 ? JmsTraits.NO_ID : JmsTraits.idOf(message);
        if (id.equals(JmsTraits.NO_ID)) {
            return Optional.empty();
        }
        String selector = source.provider() == Provider.ARTEMIS ? onArtemis(message, id)
                : "JMSMessageID = " + JmsPlace.quoted(id);
        return Optional.of(new Expiring(id, selector, Instant.ofEpochMilli(expires)));
    }

    /**
     * Artemis's adapter, unlike its JMS client, takes the broker's own names. The broker knows an AMQP message by its
     * sender's id, which need not be unique, and without the mark of its type.
     */
    private static String onArtemis(Message message, String name) throws JMSException {
        Optional<String> id = JmsTraits.amqpId(message).map(sent -> sent.replaceFirst("^ID:AMQP_[A-Z_]+:(ID:)?", "ID:"))
                .or(() -> Optional.of(name).filter(any -> !name.startsWith(JmsTraits.NO_ID)));
        return "AMQUserID " + id.map(text -> "= " + JmsPlace.quoted(text)).orElse("IS NULL") + " AND AMQExpiration = "
                + message.getJMSExpiration();
    }
}
