// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.jmx;

import io.github.backstop.port.config.RequeueEngine;
import io.github.backstop.port.explain.Explanation;
import io.github.backstop.port.explain.SituationProperties;
import io.github.backstop.port.management.OpenForecast;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.runtime.ListenerPort;
import io.github.backstop.runtime.PortValues;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sums up the explanation of a deployed port, for its queue as it is now and as the consumer found it. */
record PortForecast(PortValues values, Map<String, String> surroundings) {

    private static final String BOTHRESH = SituationProperties.BOTHRESH.name();
    private static final String BOQNAME = SituationProperties.BOQNAME.name();

    /** @param known false if the values only stand in for saved ones that cannot be read */
    OpenForecast get(boolean known) {
        ListenerPort port = values.port();
        PortMode running = port.outages().mode();
        boolean wrapped = Boolean.parseBoolean(surroundings.get(SituationProperties.WRAPPED.name()));
        Optional<RequeueRule> now = Optional.ofNullable(surroundings.get(BOTHRESH))
                .map(threshold -> new RequeueRule(Integer.parseInt(threshold), surroundings.getOrDefault(BOQNAME, "")))
                .or(running::queue).filter(any -> !wrapped);
        // Any other port asks again before it delivers, and the members of a group may differ from each other.
        boolean remembers = Set.of(Kind.STARTED, Kind.HALF_OPEN).contains(port.state().kind())
                && !wrapped && !values.readsAllMembers();
        Optional<RequeueRule> atStart = running.queue().filter(any -> remembers).or(() -> now);
        Explanation explanation = explain(now);
        PortMode mode = remembers ? running : explanation.situation().mode();
        String doubt = now.isPresent() || wrapped || mode.isTimed() ? ""
                : " The queue's BOTHRESH is not known, and may move the message first.";
        return new OpenForecast(known ? explanation.outcome() + doubt : "Not known until the port starts.",
                mode.kind().toString(), mode.settings().maximumRetries(), now.map(RequeueRule::threshold).orElse(-1),
                atStart.map(RequeueRule::threshold).orElse(-1), mode.settings().backoutThreshold(),
                mode.retryFor().toSeconds(),
                atStart.equals(now) ? "" : change(running, atStart.orElseThrow(), now.orElseThrow()),
                port.counts().reachedThreshold());
    }

    private String change(PortMode mode, RequeueRule before, RequeueRule now) {
        String change = "The queue has " + mqsc(now) + ", but had " + mqsc(before) + " when the port connected. ";
        if (mode.settings().engine() != RequeueEngine.IBM) {
            return change + "The port takes the new values when a message fails.";
        }
        return change + "Until it reconnects, the old values may still apply: "
                + explain(Optional.of(before)).outcome();
    }

    private static String mqsc(RequeueRule rule) {
        return "BOTHRESH(" + rule.threshold() + ") BOQNAME(" + rule.backoutQueue() + ")";
    }

    private Explanation explain(Optional<RequeueRule> queue) {
        Map<String, String> known = new HashMap<>(surroundings);
        queue.ifPresent(rule -> known.put(BOTHRESH, String.valueOf(rule.threshold())));
        String backoutQueue = queue.map(RequeueRule::backoutQueue).orElse("the backout queue");
        if (!backoutQueue.equals(known.put(BOQNAME, backoutQueue))) {
            known.remove(SituationProperties.BACKOUT_QUEUE_REASON.name());
        }
        known.putIfAbsent(SituationProperties.DEADQ.name(), "the dead-letter queue");
        return Explanation.of(values.situation(known));
    }
}
