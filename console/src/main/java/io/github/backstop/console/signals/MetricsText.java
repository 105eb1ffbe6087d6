// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import io.github.backstop.fleet.ports.DeliveryFigures;
import io.github.backstop.fleet.ports.PendingTransactions;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.platform.recovery.AwaitedResource;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** The metrics of all ports. Counts begin when the application starts. */
final class MetricsText {

    private static final String STATE = "backstop_port_state";
    private static final List<String> STATES = List.of("STARTED", "STOPPING", "STOPPED", "RECOVERING", "HALF_OPEN");

    private final OpenMetrics metrics;
    private final List<PortSignals> ports;
    private final Instant now;

    private MetricsText(OpenMetrics metrics, List<PortSignals> ports, Instant now) {
        this.metrics = metrics;
        this.ports = ports;
        this.now = now;
    }

    static void write(OpenMetrics metrics, List<PortSignals> ports, PendingTransactions transactions, Instant now) {
        MetricsText text = new MetricsText(metrics, ports, now);
        text.deliveries();
        text.figures();
        text.moves();
        text.states();
        text.pauses();
        text.waiting();
        text.failingMessages();
        new QueueMetrics(metrics, ports, now).write();
        text.transactions(transactions);
    }

    static void writeRecovery(OpenMetrics metrics, List<AwaitedResource> awaited) {
        metrics.gauge("backstop_recovery_waiting", "", "1 while recovery after a crash waits for the resource.");
        awaited.stream().map(AwaitedResource::name).distinct()
                .forEach(name -> metrics.sample(Map.of("resource", name), 1));
    }

    private void deliveries() {
        metrics.counter("backstop_port_deliveries", "Deliveries that the bean has seen, redeliveries included.");
        each(PortView::delivered);
        metrics.counter("backstop_port_commits", "Deliveries that were committed.");
        each(PortView::committed);
        metrics.counter("backstop_port_rollbacks", "Failed deliveries, also those of an outage.");
        each(PortView::rolledBack);
        metrics.gauge("backstop_port_active_deliveries", "", "Deliveries in flight.");
        each(PortView::activeSessions);
    }

    private void each(ToLongFunction<PortView> value) {
        ports.forEach(port -> metrics.sample(labels(port), value.applyAsLong(port.view())));
    }

    private void figures() {
        metrics.counter("backstop_port_failures", "Failed deliveries, by the class of the root cause.");
        ports.forEach(port -> port.view().figures().failures().forEach((exception, count) ->
                metrics.sample(labels(port, "exception", exception), count)));
        metrics.histogram("backstop_port_processing_seconds", "seconds", "From the start of a delivery to its end.");
        for (PortSignals port : ports) {
            DeliveryFigures figures = port.view().figures();
            if (!figures.histogram().isEmpty()) {
                metrics.observations(labels(port), figures.histogram(), BigDecimal.valueOf(figures.totalMicros(), 6));
            }
        }
    }

    private void moves() {
        metrics.counter("backstop_port_moved_messages", "Messages that the port's engine took from the queue, by what "
                + "became of them; those that the provider's consumer moved do not count.");
        each("disposition", PortSignals::dispositions);
        metrics.counter("backstop_port_stops", "Stops, by whoever or whatever stopped the port.");
        each("stopped_by", PortSignals::stops);
    }

    private void each(String label, Function<PortSignals, Map<String, Long>> counts) {
        ports.forEach(port -> counts.apply(port).forEach((name, count) ->
                metrics.sample(labels(port, label, name.toLowerCase(Locale.ROOT)), count)));
    }

    private void states() {
        metrics.stateSet(STATE, "The state that the port is in.");
        ports.forEach(port -> STATES.forEach(state -> metrics.sample(
                labels(port, STATE, state.toLowerCase(Locale.ROOT)), state.equals(port.view().state()) ? 1 : 0)));
        metrics.gauge("backstop_port_stopped", "", "1 while the port is stopped or stopping, with the cause.");
        each("stopped_by", port -> Readiness.isStopped(port.view()) ? Map.of(port.view().stoppedBy(), 1L) : Map.of());
        metrics.gauge("backstop_port_stalled", "", "1 if the port is started but cannot deliver.");
        each(port -> port.stalled() ? 1 : 0);
        metrics.gauge("backstop_port_standby", "", "1 while another consumer has the port's exclusive queue.");
        each(port -> port.standby() ? 1 : 0);
    }

    private void pauses() {
        metrics.gauge("backstop_port_paused", "", "1 while the port waits out an outage, or at a failed message.");
        each(port -> port.isPaused() ? 1 : 0);
        metrics.counter("backstop_port_outages", "Outages that paused the port.");
        each(port -> port.pause().outages());
        metrics.gauge("backstop_port_next_attempt_timestamp_seconds", "seconds", "When a paused port tries again.");
        ports.stream().filter(port -> !port.view().pause().nextAttempt().isEmpty()).forEach(port ->
                metrics.sample(labels(port), Instant.parse(port.view().pause().nextAttempt()).getEpochSecond()));
        metrics.gauge("backstop_port_pause_cause", "", "1 while the port is paused, with the exception's class.");
        ports.stream().filter(port -> port.view().isPaused()).forEach(port ->
                metrics.sample(labels(port, "exception", port.view().pause().exceptionClass()), 1));
    }

    private void waiting() {
        metrics.gauge("backstop_port_waiting_messages", "", "Messages that have failed and wait for a retry.");
        each(port -> port.waiting().total());
        metrics.gauge("backstop_port_waiting_causes", "", "Messages that wait for a retry, by the exception's class.");
        ports.forEach(port -> port.view().waiting().causes().forEach((exception, count) ->
                metrics.sample(labels(port, "exception", exception), count)));
    }

    private void failingMessages() {
        metrics.gauge("backstop_port_failing_messages", "", "Messages that keep failing while the port is started.");
        each(port -> port.failing().count());
        metrics.gauge("backstop_port_first_move_timestamp_seconds", "seconds", "Earliest move of a retrying message.");
        ports.forEach(port -> port.view().failing().firstMove()
                .ifPresent(time -> metrics.sample(labels(port), time.getEpochSecond())));
        metrics.gauge("backstop_port_failing_message_age_seconds", "seconds", "Since the first failure that is "
                + "remembered of the message that stopped the port; 0: no message is in its way.");
        ports.forEach(port -> metrics.sample(labels(port), port.failingSince() == null ? 0
                : Math.max(0, Duration.between(port.failingSince(), now).toSeconds())));
    }

    private void transactions(PendingTransactions pending) {
        branches("backstop_xa_pending_branches", "backstop_xa_oldest_pending_branch_age_seconds", "queue manager",
                pending.branches());
        metrics.counter("backstop_xa_completed_branches", "Branches that were completed on a new connection.");
        metrics.sample(Map.of(), pending.completed());
        branches("backstop_database_pending_branches", "backstop_database_oldest_pending_branch_age_seconds",
                "database", pending.databases().branches());
        metrics.counter("backstop_database_completed_branches", "Branches that were completed on a new connection.");
        metrics.sample(Map.of(), pending.databases().completed());
        metrics.gauge("backstop_database_watched_branches", "", "Decisions kept in case their branches appear late.");
        metrics.sample(Map.of(), pending.databases().watched());
    }

    private void branches(String count, String age, String holder, List<PendingTransactions.Branch> branches) {
        metrics.gauge(count, "", "Transaction branches whose outcome the " + holder + " has not confirmed.");
        for (String outcome : List.of("commit", "rollback", "unknown")) {
            metrics.sample(Map.of("outcome", outcome),
                    branches.stream().filter(branch -> branch.outcome().equalsIgnoreCase(outcome)).count());
        }
        metrics.gauge(age, "seconds", "0 if no branch is pending.");
        metrics.sample(Map.of(), branches.stream().mapToLong(PendingTransactions.Branch::ageSeconds).max().orElse(0));
    }

    private static Map<String, String> labels(PortSignals port, String... more) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("port", port.view().name());
        for (int i = 0; i < more.length; i += 2) {
            labels.put(more[i], more[i + 1]);
        }
        return labels;
    }
}
