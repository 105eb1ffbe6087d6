// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.config;

import static io.github.backstop.ra.config.TopicRules.refused;

import io.github.backstop.port.requeue.EngineChoice;
import io.github.backstop.port.settings.PortProperties;
import io.github.backstop.port.settings.PortSettings;
import io.github.backstop.port.settings.PropertyDefinition;
import java.util.List;

/** Refuses settings of outage detection that would have no effect, or would lose messages. */
final class OutageRules {
    private OutageRules() { }

    static void check(PortSettings settings, ActivationConfig config) {
        boolean wrapped = config.delegate().isPresent();
        if (!settings.poisonExceptions().isEmpty() && config.subscription().isPresent()) {
            throw refused(settings, PortProperties.POISON_EXCEPTIONS, "it must be blank with " + TopicRules.WITH
                    + ", where only IBM's client can move messages");
        } else if (!settings.poisonExceptions().isEmpty() && wrapped
                && !(EngineChoice.of(settings).isBackstop() && settings.backoutThreshold() > 0)) {
            throw refused(settings, PortProperties.POISON_EXCEPTIONS,
                    "it must be blank behind a wrapped adapter, unless the port moves messages (backoutThreshold)");
        }
        if (!settings.outageDetection()) {
            requireDefaults(settings);
        } else if (settings.outagePauseLimit().compareTo(settings.outagePause()) < 0) {
            throw refused(settings, PortProperties.OUTAGE_PAUSE_LIMIT,
                    "at least outagePause, which is " + settings.outagePause().toSeconds());
        } else if (config.subscription().filter(subscription -> !subscription.durable()).isPresent()) {
            throw refused(settings, PortProperties.OUTAGE_DETECTION,
                    "false on a non-durable subscription, which a pause would end with all its messages");
        } else if (settings.stopBeforeDelivery() && (wrapped || config.subscription().isPresent())) {
            throw refused(settings, PortProperties.STOP_BEFORE_DELIVERY, "false with outageDetection on a topic or "
                    + "behind a wrapped adapter, where the count that an outage leaves on a message cannot be reset");
        }
    }

    private static void requireDefaults(PortSettings settings) {
        for (PropertyDefinition<?> property : List.of(PortProperties.OUTAGE_PAUSE, PortProperties.OUTAGE_PAUSE_LIMIT,
                PortProperties.OUTAGE_EXCEPTIONS)) {
            if (!settings.asMap().get(property.name()).equals(String.valueOf(property.defaultValue()))) {
                throw refused(settings, property, "leave it unset, or set outageDetection=true");
            }
        }
    }
}
