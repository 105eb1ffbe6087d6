// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

import io.github.backstop.port.ListenerPort;
import io.github.backstop.port.explain.Explanation;
import io.github.backstop.port.explain.Situation;
import io.github.backstop.port.explain.SituationProperties;
import io.github.backstop.port.internal.check.PortValues;
import io.github.backstop.port.internal.mode.PortMode;
import io.github.backstop.port.requeue.RequeueRule;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.state.StoppedBy;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sums up the explanation of a deployed port, for its queue as it is now and as the consumer found it. */
record PortForecast(ListenerPort port, Map<String, String> surroundings) {

    private static final String BOTHRESH = SituationProperties.BOTHRESH.name();
    private static final String BOQNAME = SituationProperties.BOQNAME.name();
    private static final RequeueRule UNKNOWN = new RequeueRule(0, "the backout queue");

    OpenForecast get() {
        PortMode mode = port.outages().mode();
        boolean wrapped = Boolean.parseBoolean(surroundings.get(SituationProperties.WRAPPED.name()));
        Optional<RequeueRule> now = Optional.ofNullable(surroundings.get(BOTHRESH))
                .map(threshold -> new RequeueRule(Integer.parseInt(threshold), surroundings.getOrDefault(BOQNAME, "")))
                .or(mode::queue).filter(any -> !wrapped);
        // Any other port asks again before it delivers, and the members of a group may differ from each other.
        boolean remembers = Set.of(Kind.STARTED, Kind.HALF_OPEN).contains(port.state().kind())
                && !wrapped && !new PortValues(port).readsAllMembers();
        Optional<RequeueRule> atStart = mode.queue().filter(any -> remembers).or(() -> now);
        Explanation explanation = explain(now.orElse(UNKNOWN));
        String doubt = now.isPresent() || wrapped || mode.isTimed() ? ""
                : " The queue's BOTHRESH is not known, and may move the message first.";
        boolean refused = port.state().stoppedBy() == StoppedBy.CONFIGURATION;
        return new OpenForecast(refused ? "Not known until the port starts." : explanation.outcome() + doubt,
                (remembers ? mode : explanation.situation().mode()).kind().toString(),
                mode.settings().maximumRetries(), now.map(RequeueRule::threshold).orElse(-1),
                atStart.map(RequeueRule::threshold).orElse(-1), mode.settings().backoutThreshold(),
                mode.retryFor().toSeconds(),
                atStart.equals(now) ? "" : change(mode, atStart.orElseThrow(), now.orElseThrow()),
                port.counts().reachedThreshold());
    }

    private String change(PortMode mode, RequeueRule before, RequeueRule now) {
        // The port's put-backs keep a count only below the threshold that it knows.
        boolean early = mode.isTimed() && now.threshold() > 0 && !before.isPoison(now.threshold());
        return "The queue has " + mqsc(now) + ", but had " + mqsc(before) + " when the port connected. Until it "
                + "reconnects, " + (early ? "IBM's client may move a message at BOTHRESH, before its retry time is up."
                        : "the old values may still apply: " + explain(before).outcome());
    }

    private static String mqsc(RequeueRule rule) {
        return "BOTHRESH(" + rule.threshold() + ") BOQNAME(" + rule.backoutQueue() + ")";
    }

    private Explanation explain(RequeueRule queue) {
        Map<String, String> known = new HashMap<>(surroundings);
        known.put(BOTHRESH, String.valueOf(queue.threshold()));
        if (!queue.backoutQueue().equals(known.put(BOQNAME, queue.backoutQueue()))) {
            known.remove(SituationProperties.BACKOUT_QUEUE_REASON.name());
        }
        known.putIfAbsent(SituationProperties.DEADQ.name(), "the dead-letter queue");
        return Explanation.of(Situation.of(new PortValues(port).with(known, Map.of())));
    }
}
