// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.FailureOverview;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.PortRoles;
import io.github.backstop.fleet.journal.JournalStatus;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.member.QueueReport;
import io.github.backstop.fleet.member.ServerPort;
import io.github.backstop.fleet.ports.MessageCount;
import io.github.backstop.fleet.ports.PendingTransactions;
import io.github.backstop.fleet.ports.PortActivity;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.ports.QueueFigures;
import io.github.backstop.port.management.SavedSettings;
import io.github.backstop.port.status.StatusDetails.Trait;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Joins what the ports of all servers, the queue polls and the index of failed messages know. */
@Dependent
public class PortRows {

    private static final String MESSAGE_HANDLED = "BSTP0041I";

    private final Ports ports;
    private final PortActivity activity;
    private final FailedMessages messages;
    private final Fleet fleet;
    private final PendingSettings pending;

    @Inject
    public PortRows(Ports ports, PortActivity activity, FailedMessages messages, Fleet fleet) {
        this.ports = ports;
        this.activity = activity;
        this.messages = messages;
        this.fleet = fleet;
        pending = new PendingSettings(ports, fleet);
    }

    public Overview overview(Visit visit, JournalStatus journal) {
        PortOrder order = PortOrder.of(visit);
        FailureOverview failures = messages.overview();
        Map<String, PortSignals> own = ownPorts();
        FleetView all = fleet.view(own.values().stream().map(PortSignals::view).toList());
        Caller caller = visit.caller();
        boolean seesAll = caller.sees(PortRoles.ALL);
        List<FleetPort> shown = all.allPorts().stream().filter(port -> caller.sees(port.name())).toList();
        Map<String, QueueReport> reports = new TreeMap<>(fleet.queuesElsewhere(shown.stream()
                .filter(port -> !port.isMissing() && !own.containsKey(port.name())).map(FleetPort::name)
                .collect(Collectors.toSet())));
        shown.stream().filter(FleetPort::isMissing).forEach(port -> Optional.ofNullable(
                fleet.known().queues().get(port.name())).ifPresent(report -> reports.put(port.name(), report)));
        Map<String, SavedSettings> saved = pending.byPort(all.ports(), own.keySet());
        List<PortRow> rows = shown.stream()
                .map(port -> row(port, own, reports, failures).with(Optional.ofNullable(saved.get(port.name()))))
                .sorted(order.comparator()).toList();
        Set<String> explained = rows.stream()
                .filter(row -> row.cannotStart() || row.advice().isPresent() || row.unknownDepths().isPresent())
                .map(PortRow::name).collect(Collectors.toSet());
        List<String> warnings = messages.warnings(caller::sees, explained::contains);
        FailureOverview totals = seesAll ? QueueCounting.withQueues(failures, reports, warnings)
                : QueueCounting.withOwnMessages(failures.only(caller::sees, warnings), reports);
        return new Overview(visit, rows, order, totals, journal,
                seesAll ? ports.transactions() : new PendingTransactions(List.of(), 0), Servers.of(all));
    }

    /** Returns what this server's rows would say about the queues of these ports. */
    public Map<String, QueueReport> queueReports(Set<String> names) {
        FailureOverview failures = messages.overview();
        return ownPorts().entrySet().stream().filter(port -> names.contains(port.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey,
                        port -> QueueCounting.report(port.getKey(), figures(port.getValue(), failures), failures)));
    }

    public PortPage page(Visit visit) {
        String name = visit.get("name");
        Map<String, PortSignals> own = byName(ports.withQueuesOf(name));
        FleetView all = fleet.view(own.values().stream().map(PortSignals::view).toList());
        FleetPort port = all.allPorts().stream().filter(one -> one.name().equals(name)).findFirst()
                .orElseThrow(() -> new NoSuchElementException(name));
        Servers servers = Servers.of(all);
        PortRow row = own.containsKey(name) || port.isMissing()
                ? row(port, own, fleet.known().queues(), messages.overview()) : relayed(port, messages.overview());
        List<ServerPort> onServers = servers.areSeveral() ? fleet.servers(name) : List.of();
        SettingsSection settings = SettingsSection.of(visit, row, ports, fleet, onServers, pending);
        return PortPage.of(visit, row.with(settings.pending()), ports, servers, onServers,
                WaitingSection.of(visit, row, fleet, servers, onServers), settings);
    }

    /** Asks a server that has the port. That takes too long for each row of the overview. */
    private PortRow relayed(FleetPort port, FailureOverview failures) {
        try {
            messages.include(port.name());
            return detailed(port, ports.withQueues(port.name()), failures, PortRow.Source.OTHER_SERVER);
        } catch (PortRefusedException | NoSuchElementException silent) {
            return row(port, Map.of(), Map.of(), failures);
        }
    }

    private Map<String, PortSignals> ownPorts() {
        return byName(ports.withQueues());
    }

    private static Map<String, PortSignals> byName(List<PortSignals> all) {
        return all.stream()
                .collect(Collectors.toMap(port -> port.view().name(), port -> port, (first, second) -> first));
    }

    private PortRow row(FleetPort everywhere, Map<String, PortSignals> own, Map<String, QueueReport> reports,
            FailureOverview failures) {
        String name = everywhere.name();
        PortSignals port = own.get(name);
        if (port == null) {
            return PortRow.elsewhere(everywhere, Optional.ofNullable(reports.get(name)).map(QueueReport::figures),
                    counts(name, failures), chart(everywhere));
        }
        return detailed(everywhere, port, failures, PortRow.Source.THIS_SERVER);
    }

    private ActivityChart chart(FleetPort port) {
        return ActivityChart.of(activity.of(port.counts(), fleet.lastKnownServers().answering()));
    }

    private static Optional<FailureOverview.PortCounts> counts(String port, FailureOverview failures) {
        return Optional.ofNullable(failures.ports().get(port));
    }

    private PortRow detailed(FleetPort everywhere, PortSignals port, FailureOverview failures, PortRow.Source source) {
        ActivityChart chart = chart(everywhere);
        QueueFigures figures = figures(port, failures);
        try {
            return new PortRow(port, figures, chart, handled(port.view()), everywhere, source, Optional.empty());
        } catch (NoSuchElementException undeployed) {
            return new PortRow(port, figures, chart, "", everywhere, source, Optional.empty());
        }
    }

    private QueueFigures figures(PortSignals port, FailureOverview failures) {
        String name = port.view().name();
        Optional<FailureOverview.PortCounts> counts = counts(name, failures);
        QueueFigures figures = QueueCounting.figures(port, counts);
        if (counts.isEmpty() && port.members().size() < 2
                && failures.queues().stream().anyMatch(queue -> queue.deadLetter() && queue.ports().contains(name))) {
            return new QueueFigures(figures.waiting(), figures.backedOut(), MessageCount.of(messages.deadLetters(name)),
                    figures.oldest(), "", 0, figures.polledAt());
        }
        try {
            return counts.flatMap(FailureOverview.PortCounts::oldest)
                    .flatMap(any -> messages.groups(name).groups().stream().findFirst())
                    .map(largest -> figures.withCause(largest.cause().title(), largest.count())).orElse(figures);
        } catch (NoSuchElementException undeployed) {
            return figures;
        }
    }

    private String handled(PortView port) {
        if (!port.details().has(Trait.MESSAGE_GONE)) {
            return "";
        }
        return ports.port(port.name()).getHistory().stream().map(PortEvent::of)
                .filter(event -> event.code().equals(MESSAGE_HANDLED)
                        && event.messageId().startsWith(port.lastFailedMessageId())
                        && !event.at().isBefore(Instant.parse(port.stateSince())))
                .map(PortEvent::text).findFirst().orElse("");
    }
}
