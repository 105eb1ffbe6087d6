// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.verdict;

import io.github.backstop.common.property.PropertyDefinition;
import io.github.backstop.port.config.PortProperties;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.config.RequeueEngine;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Which engine moves messages, and why, so that two never do; and which one finds them.
 *
 * @param engine    IBM or BACKSTOP, never AUTO
 * @param consuming whether the port also finds messages by itself, where it can: never with IBM
 */
public record EngineChoice(RequeueEngine engine, boolean consuming, String reason) {

    public static EngineChoice of(PortSettings settings) {
        return switch (settings.engine()) {
            case AUTO -> automatic(settings);
            case IBM -> new EngineChoice(RequeueEngine.IBM, false, settings.describe(PortProperties.ENGINE));
            case BACKSTOP -> new EngineChoice(RequeueEngine.BACKSTOP, true, settings.describe(PortProperties.ENGINE));
        };
    }

    /** @param queues the rules of those of the port's queues that either consumer could read; several in a group */
    public static EngineChoice of(PortSettings settings, List<RequeueRule> queues) {
        if (queues.stream().noneMatch(queue -> replacesClient(settings, queue))) {
            return of(settings);
        }
        return new EngineChoice(RequeueEngine.BACKSTOP, true, "engine=AUTO, and the queue has a BOTHRESH, at which "
                + "IBM's consumer would drop other senders' headers");
    }

    /** Returns whether the queue's BOTHRESH decides which consumer a port with these settings gets. */
    public static boolean dependsOnQueue(PortSettings settings) {
        return settings.engine() == RequeueEngine.AUTO && needsOwnConsumer(settings).isEmpty();
    }

    /**
     * Returns whether the port takes its own consumer on this queue. With a free session, on this server or another,
     * IBM's sees a message as soon as it is rolled back, and moves it before the port can. A port that is to move later
     * or never leaves it to that.
     */
    public static boolean replacesClient(PortSettings settings, RequeueRule queue) {
        int threshold = RequeueRule.of(settings, queue).threshold();
        return dependsOnQueue(settings) && threshold > 0 && threshold <= queue.threshold();
    }

    private static EngineChoice automatic(PortSettings settings) {
        Optional<PropertyDefinition<?>> need = needsOwnConsumer(settings);
        if (need.isPresent()) {
            return new EngineChoice(RequeueEngine.BACKSTOP, true, "engine=AUTO, and the port has "
                    + settings.describe(need.get()) + ", which needs its own connection consumer");
        }
        StringJoiner overrides = new StringJoiner(", ");
        if (settings.backoutThreshold() >= 0) {
            overrides.add(settings.describe(PortProperties.BACKOUT_THRESHOLD));
        }
        if (!settings.backoutRequeueQueue().isBlank()) {
            overrides.add(settings.describe(PortProperties.BACKOUT_REQUEUE_QUEUE));
        }
        return overrides.length() == 0
                ? new EngineChoice(RequeueEngine.IBM, false, "engine=AUTO, and the port has no threshold and no queue "
                        + "of its own: the provider's settings count, BOTHRESH and BOQNAME of the queue on IBM MQ")
                : new EngineChoice(RequeueEngine.BACKSTOP, false, "engine=AUTO, and the port has " + overrides);
    }

    /** What is set that no other consumer can do. */
    public static Optional<PropertyDefinition<?>> needsOwnConsumer(PortSettings settings) {
        if (!settings.retryFor().isZero()) {
            return Optional.of(PortProperties.RETRY_FOR);
        } else if (!settings.redeliveryDelay().isZero()) {
            return Optional.of(PortProperties.REDELIVERY_DELAY);
        }
        return settings.messageRetention() ? Optional.empty() : Optional.of(PortProperties.MESSAGE_RETENTION);
    }

    public boolean isBackstop() {
        return engine == RequeueEngine.BACKSTOP;
    }
}
