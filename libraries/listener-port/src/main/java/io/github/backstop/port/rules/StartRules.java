// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.config.RequeueEngine;
import io.github.backstop.port.config.StopScope;
import io.github.backstop.port.verdict.EngineChoice;
import java.util.Map;

/** Refuses port settings that cannot work with the source of the port's messages. Each {@link Fact} has more. */
public record StartRules(PortKind kind) {

    public static final String TOPIC = "destinationType=jakarta.jms.Topic";
    /** A subscriber may have no authority to open the queue behind its subscription. */
    private static final String MODEL_QUEUE = " with " + TOPIC + ", where only IBM's client can move messages: set "
            + "BOTHRESH and BOQNAME of the model queue (MDURMDL or MNDURMDL of the topic) before the subscription is "
            + "made";

    /** @throws InvalidPropertyException for the first setting that is not possible */
    public void check(PortSettings settings) {
        // These come first, or a refusal could name an inherited value that would merely be left out.
        if (kind.isTopic()) {
            checkTopic(settings);
        }
        if (kind.isWrapped()) {
            checkWrapped(settings);
        } else {
            checkWrappedOnly(settings);
        }
        OutageRules.checkInEveryMode(settings, kind);
        if (settings.retryFor().isZero()) {
            checkCounting(settings);
        } else {
            checkRetryFor(settings);
        }
    }

    /** Refuses a subscription that would not be what these activation properties, without defaults, ask for. */
    public void checkSubscription(Map<String, String> given) {
        boolean durable = kind.source() == PortKind.Source.DURABLE_SUBSCRIPTION;
        String shared = given.getOrDefault("sharedSubscription", "").strip();
        boolean unnamed = given.getOrDefault("subscriptionName", "").isBlank();
        if (kind.isQueue() && "true".equalsIgnoreCase(shared)) {
            throw new InvalidPropertyException("sharedSubscription", shared,
                    "false, as destinationType is not jakarta.jms.Topic");
        } else if (kind.isTopic() && (durable || kind.shared()) && unnamed) {
            throw new InvalidPropertyException("subscriptionName", "", "the name of the subscription with "
                    + (durable ? "subscriptionDurability=Durable" : "sharedSubscription=true"));
        } else if (durable && kind.shared() && "false".equalsIgnoreCase(shared)) {
            throw new InvalidPropertyException("clientId", "",
                    "a client id with subscriptionDurability=Durable and sharedSubscription=false");
        }
    }

    private void checkTopic(PortSettings settings) {
        if (settings.engine() == RequeueEngine.BACKSTOP) {
            throw refused(settings, PortProperties.ENGINE, "AUTO or IBM" + MODEL_QUEUE);
        } else if (settings.backoutThreshold() >= 0) {
            throw refused(settings, PortProperties.BACKOUT_THRESHOLD, "-1" + MODEL_QUEUE);
        } else if (!settings.backoutRequeueQueue().isBlank()) {
            throw refused(settings, PortProperties.BACKOUT_REQUEUE_QUEUE, "blank" + MODEL_QUEUE);
        } else if (kind.needsOneSession() && settings.maximumSessions() > 1
                && !settings.keepOrder()) { // which refuses them too, and is the value that a host then leaves out
            throw refused(settings, PortProperties.MAXIMUM_SESSIONS, "1 with " + TOPIC + " and nonASFTimeout, as each "
                    + "session would have a subscription of its own, unless sharedSubscription=true");
        }
    }

    /** IBM MQ has places of its own for these, so they would be ignored. */
    private static void checkWrappedOnly(PortSettings settings) {
        if (!settings.deadLetterQueue().isBlank()) {
            throw refused(settings, PortProperties.DEAD_LETTER_QUEUE,
                    "blank on IBM MQ, where the queue manager names it (ALTER QMGR DEADQ)");
        } else if (settings.discardMessage()) {
            throw refused(settings, PortProperties.DISCARD_MESSAGE,
                    "false on IBM MQ, where the message says so (MQRO_DISCARD_MSG)");
        }
    }

    private static void checkWrapped(PortSettings settings) {
        if (settings.stopScope() != StopScope.SERVER) {
            throw refused(settings, PortProperties.STOP_SCOPE, StopScope.SERVER + " with delegateClass: servers that "
                    + "come later hear of a stop by the last publication of a topic, which Jakarta Messaging does not "
                    + "keep");
        }
    }

    private void checkCounting(PortSettings settings) {
        EngineChoice.needsOwnConsumer(settings).ifPresent(need -> requireOwnConsumer(settings, need));
        OutageRules.checkCounting(settings, kind);
        EngineChoice choice = EngineChoice.of(settings);
        if (kind.movesByJms() && choice.isBackstop() && settings.backoutThreshold() < 0) {
            throw refused(settings, PortProperties.BACKOUT_THRESHOLD, "0 to 999999999 behind a wrapped adapter, where "
                    + "no queue has a BOTHRESH (" + choice.reason() + ")");
        }
    }

    /** A port that cannot let one message wait waits as a whole, which any consumer can do. */
    private void checkRetryFor(PortSettings settings) {
        if (kind.isQueue()) {
            requireOwnConsumer(settings, PortProperties.RETRY_FOR);
        } else if (!settings.messageRetention()) {
            requireOwnConsumer(settings, PortProperties.MESSAGE_RETENTION);
        }
        OutageRules.checkRetryFor(settings, kind);
    }

    private void requireOwnConsumer(PortSettings settings, PropertyDefinition<?> need) {
        String not = otherConsumer(settings);
        if (not != null) {
            throw refused(settings, need, need.defaultValue() + " with " + not
                    + ": only the port's own connection consumer can do it");
        }
    }

    /** Null if messages can be found by the port itself. */
    private String otherConsumer(PortSettings settings) {
        if (kind.isWrapped()) {
            return "delegateClass, whose provider has settings of its own";
        } else if (kind.nonAsf()) {
            return "nonASFTimeout";
        } else if (kind.isTopic()) {
            return TOPIC;
        }
        return settings.engine() == RequeueEngine.IBM ? settings.describe(PortProperties.ENGINE) : null;
    }

    public static InvalidPropertyException refused(PortSettings settings, PropertyDefinition<?> property,
            String allowed) {
        return new InvalidPropertyException(property.name(), settings.asMap().get(property.name()), allowed);
    }
}
