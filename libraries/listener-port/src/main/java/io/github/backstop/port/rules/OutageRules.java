// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

import static io.github.backstop.port.rules.StartRules.refused;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.common.property.PropertyDefinition.Need;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.config.RequeueEngine;
import io.github.backstop.port.verdict.EngineChoice;

/** Refuses settings of outage detection that would have no effect, or would lose messages. */
public final class OutageRules {
    public static final String NON_DURABLE = " on a non-durable subscription, which a pause would end with all its "
            + "messages";

    private OutageRules() { }

    /** Refuses the setting that makes the port pause. */
    public static InvalidPropertyException refusedPause(PortSettings settings, String where) {
        return settings.retryFor().isZero() ? refused(settings, PortProperties.OUTAGE_DETECTION, "false" + where)
                : refused(settings, PortProperties.RETRY_FOR, "0" + where);
    }

    /** For a port without retryFor. */
    static void checkCounting(PortSettings settings, PortKind kind) {
        if (!settings.poisonExceptions().isEmpty() && kind.movesByJms()
                && !(EngineChoice.of(settings).isBackstop() && settings.backoutThreshold() > 0)) {
            throw refused(settings, PortProperties.POISON_EXCEPTIONS,
                    "blank behind a wrapped adapter, unless the port moves messages (backoutThreshold)");
        } else if (settings.keepOrder()) {
            throw refused(settings, PortProperties.KEEP_ORDER, "no value unless you set retryFor");
        } else if (settings.outageDetection()) {
            checkPauses(settings, kind);
        } else {
            requireDefaults(settings);
        }
    }

    static void checkRetryFor(PortSettings settings, PortKind kind) {
        if (!settings.outageDetection()) {
            throw refused(settings, PortProperties.OUTAGE_DETECTION, "true with retryFor; leave it unset");
        } else if (settings.backoutThreshold() >= 0) {
            throw refused(settings, PortProperties.BACKOUT_THRESHOLD, "-1 with retryFor, which decides in its place");
        } else if (settings.redeliveryDelay().isZero()) {
            throw refused(settings, PortProperties.REDELIVERY_DELAY, "1 or more with retryFor; leave it unset");
        } else if (settings.engine() == RequeueEngine.IBM) {
            throw refused(settings, PortProperties.ENGINE, "AUTO with retryFor, where the port moves messages");
        } else if (settings.keepOrder() && settings.maximumSessions() > 1) {
            throw refused(settings, PortProperties.KEEP_ORDER, "false with several sessions; or maximumSessions=1");
        } else if (kind.movesByJms() && settings.backoutRequeueQueue().isBlank()
                && settings.deadLetterQueue().isBlank() && !settings.discardMessage()) {
            throw refused(settings, PortProperties.RETRY_FOR, "0 behind a wrapped adapter, unless "
                    + "backoutRequeueQueue or deadLetterQueue says where messages go");
        }
        checkPauses(settings, kind);
    }

    static void checkInEveryMode(PortSettings settings, PortKind kind) {
        if (!settings.poisonExceptions().isEmpty() && kind.isTopic() && settings.retryFor().isZero()) {
            throw refused(settings, PortProperties.POISON_EXCEPTIONS, "blank with " + StartRules.TOPIC
                    + " and no retryFor, where only IBM's client can move messages");
        } else if (settings.outageDetection() && settings.outagePauseLimit().compareTo(settings.outagePause()) < 0) {
            throw refused(settings, PortProperties.OUTAGE_PAUSE_LIMIT,
                    "at least outagePause, which is " + settings.outagePause().toSeconds());
        }
    }

    private static void checkPauses(PortSettings settings, PortKind kind) {
        if (kind.source() == PortKind.Source.NON_DURABLE_SUBSCRIPTION) {
            throw refusedPause(settings, NON_DURABLE);
        } else if (settings.stopBeforeDelivery() && !kind.isQueue()) {
            throw refused(settings, PortProperties.STOP_BEFORE_DELIVERY, "false with outageDetection on a topic or "
                    + "behind a wrapped adapter, where the count that an outage leaves on a message cannot be reset");
        }
    }

    private static void requireDefaults(PortSettings settings) {
        for (PropertyDefinition<?> property : PortProperties.TABLE.needing(Need.OUTAGE_DETECTION)) {
            if (!settings.asMap().get(property.name()).equals(String.valueOf(property.defaultValue()))) {
                throw refused(settings, property, "no value without outageDetection=true");
            }
        }
    }
}
