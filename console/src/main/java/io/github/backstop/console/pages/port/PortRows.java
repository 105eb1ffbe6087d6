// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.FailureOverview;
import io.github.backstop.console.journal.JournalStatus;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.ports.PendingTransactions;
import io.github.backstop.console.ports.PortActivity;
import io.github.backstop.console.ports.PortSignals;
import io.github.backstop.console.ports.PortView;
import io.github.backstop.console.ports.Ports;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.PortRoles;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/** Joins what the ports, the queue polls and the index of failed messages know. */
@Dependent
public class PortRows {

    private static final String MESSAGE_HANDLED = "BSTP0041I";

    private final Ports ports;
    private final PortActivity activity;
    private final FailedMessages messages;

    @Inject
    public PortRows(Ports ports, PortActivity activity, FailedMessages messages) {
        this.ports = ports;
        this.activity = activity;
        this.messages = messages;
    }

    Overview overview(Visit visit, JournalStatus journal) {
        PortOrder order = PortOrder.of(visit);
        FailureOverview failures = messages.overview();
        Caller caller = visit.caller();
        boolean seesAll = caller.sees(PortRoles.ALL);
        return new Overview(visit, ports.withQueues().stream().filter(port -> caller.sees(port.view().name()))
                .map(port -> row(port, failures)).sorted(order.comparator()).toList(), order,
                seesAll ? failures : failures.only(caller::sees), journal,
                seesAll ? ports.transactions() : new PendingTransactions(List.of(), 0));
    }

    PortRow named(String name) {
        return row(ports.withQueues().stream().filter(port -> port.view().name().equals(name)).findFirst()
                .orElseThrow(() -> new NoSuchElementException(name)), messages.overview());
    }

    private PortRow row(PortSignals port, FailureOverview failures) {
        PortView view = port.view();
        Optional<FailureOverview.PortCounts> counts = Optional.ofNullable(failures.ports().get(view.name()));
        ActivityChart chart = ActivityChart.of(activity.of(view));
        try {
            return new PortRow(port, counts, counts.flatMap(FailureOverview.PortCounts::oldest)
                    .flatMap(any -> messages.groups(view.name()).groups().stream().findFirst()), chart, handled(view));
        } catch (NoSuchElementException undeployed) {
            return new PortRow(port, counts, Optional.empty(), chart, "");
        }
    }

    private String handled(PortView port) {
        if (!port.hasMessageInItsWay()) {
            return "";
        }
        return Arrays.stream(ports.history(port.name())).map(PortEvent::of)
                .filter(event -> event.code().equals(MESSAGE_HANDLED)
                        && event.messageId().startsWith(port.lastFailedMessageId())
                        && !event.at().isBefore(Instant.parse(port.stateSince())))
                .map(PortEvent::text).findFirst().orElse("");
    }
}
