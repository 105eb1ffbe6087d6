// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import static io.github.backstop.port.config.PortProperties.MAXIMUM_MESSAGES;
import static io.github.backstop.ra.config.AdapterProperties.MAX_MESSAGES;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.Rule;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.overlay.GatedEndpoint;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.runtime.Activation;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.Optional;

/**
 * The batches that one bean has asked for. Messages in one container transaction also share its persistence context,
 * so only maximumMessages puts them there, and not where JPA is visible. IBM's maxMessages counts only for a bean
 * without such a transaction.
 */
final class BeanBatches {
    private final String port;
    private final String bean;
    private final ActivationConfig config;
    private final Class<?> beanClass; // null if the server names none
    private final boolean transacted;
    private final int maxMessages;

    BeanBatches(String port, String bean, ActivationConfig config, MessageEndpointFactory factory)
            throws ResourceException {
        this.port = port;
        this.bean = bean;
        this.config = config;
        beanClass = factory.getEndpointClass();
        maxMessages = config.given(MAX_MESSAGES).map(MAX_MESSAGES::parse).orElse(1);
        try {
            transacted = config.delegate().isEmpty() && factory.isDeliveryTransacted(GatedEndpoint.ON_MESSAGE);
        } catch (NoSuchMethodException e) {
            throw new ResourceException(e);
        }
    }

    /** Returns why no setting gives this bean batches. The engine may find further obstacles, and then warns itself. */
    Optional<String> obstacle() {
        if (config.delegate().isPresent()) {
            return Optional.of("a wrapped adapter begins the transactions");
        }
        if (transacted || (config.nonAsfTimeout().isPresent() && config.nonAsfRollbackEnabled())) {
            return Optional.empty();
        }
        return Optional.of("a bean without a container transaction needs nonASFTimeout and nonASFRollbackEnabled");
    }

    boolean takesMaxMessages() {
        return !transacted && obstacle().isEmpty();
    }

    /** Logs a maxMessages that can have no effect on this bean. */
    void logUnusedMaxMessages() {
        if (!takesMaxMessages()) {
            logNoEffect(obstacle().orElse("only maximumMessages makes messages share a container transaction"));
        }
    }

    /** Returns the most messages in one unit of work for this start, and logs what the user must know about them. */
    int start(Activation activation) {
        PortSettings settings = activation.settings();
        boolean singly = wouldShareEntities(settings);
        if (!activation.isTrial()) {
            if (singly) {
                activation.warned(AdapterMessage.MESSAGES_FORCED.logged(port, size(settings), jpaObstacle()));
            }
            if (takesMaxMessages() && size(settings) != maxMessages) {
                logNoEffect("maximumMessages overrides it");
            }
        }
        return singly ? 1 : size(settings);
    }

    Optional<Finding> jpaWarning(PortSettings settings) {
        if (!wouldShareEntities(settings)) {
            return Optional.empty();
        }
        return Optional.of(Rule.JPA_IN_BATCHES.of("port " + port, "maximumMessages=" + size(settings) + " has no "
                + "effect, because " + jpaObstacle(), "set maximumMessages=1, or move a bean without JPA into an "
                + "application of its own"));
    }

    /** A refresh, clear, detach or bulk update would silently discard another message's changes. */
    private boolean wouldShareEntities(PortSettings settings) {
        return size(settings) > 1 && transacted && !config.isHosted() && seesPersistenceUnit();
    }

    private String jpaObstacle() {
        return "bean " + bean + " can see a persistence.xml, and JPA can lose updates in a batch";
    }

    /** The port's settings alone do not tell, because they may have the maxMessages of another kind of bean. */
    private int size(PortSettings settings) {
        SettingSource source = settings.source(MAXIMUM_MESSAGES);
        if (source != SettingSource.DEFAULT && source != SettingSource.ACTIVATION_SPEC) {
            return settings.maximumMessages();
        }
        return config.given(MAXIMUM_MESSAGES).map(MAXIMUM_MESSAGES::parse).orElse(takesMaxMessages() ? maxMessages : 1);
    }

    private boolean seesPersistenceUnit() {
        ClassLoader loader = beanClass == null ? null : beanClass.getClassLoader();
        return loader != null && loader.getResource("META-INF/persistence.xml") != null;
    }

    private void logNoEffect(String reason) {
        if (maxMessages > 1) {
            AdapterMessage.NO_EFFECT.log("port " + port, MAX_MESSAGES.name(), maxMessages, "Why: " + reason + ".");
        }
    }
}
