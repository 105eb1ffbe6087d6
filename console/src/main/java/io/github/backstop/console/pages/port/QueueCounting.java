// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.failures.FailureOverview;
import io.github.backstop.console.failures.FailureOverview.PortCounts;
import io.github.backstop.console.failures.FailureOverview.QueueCounts;
import io.github.backstop.console.failures.Freshness;
import io.github.backstop.fleet.member.QueueReport;
import io.github.backstop.fleet.ports.MessageCount;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.QueueFigures;
import io.github.backstop.fleet.ports.QueueSignal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Works out the queue figures of rows and headings, from this server's queues and from other servers' reports. */
final class QueueCounting {

    private QueueCounting() {
    }

    /** @param counts the port's own failed messages, also on shared queues; empty until the queues have been read */
    static QueueFigures figures(PortSignals port, Optional<PortCounts> counts) {
        // The counts cover one queue manager, so they would understate a group's.
        Optional<PortCounts> own = counts.filter(any -> port.members().size() < 2);
        Optional<Instant> oldestFailed = own.map(PortCounts::oldest)
                .orElseGet(() -> port.backout().map(QueueSignal::oldest));
        return new QueueFigures(MessageCount.of(port.input()),
                own.map(known -> MessageCount.of(known.backedOut() + known.unattributed()))
                        .orElseGet(() -> MessageCount.of(port.backout())),
                own.map(known -> MessageCount.of(known.deadLettered())).orElse(MessageCount.UNKNOWN),
                Stream.concat(oldestFailed.stream(), port.input().map(QueueSignal::oldest).stream())
                        .min(Comparator.naturalOrder()), "", 0, port.input().map(QueueSignal::sampledAt));
    }

    static QueueReport report(String port, QueueFigures figures, FailureOverview failures) {
        return new QueueReport(figures,
                totals(failures.queues().stream().filter(queue -> queue.ports().contains(port))),
                totals(failures.only(port::equals, List.of()).queues().stream()));
    }

    private static List<QueueReport.Total> totals(Stream<QueueCounts> queues) {
        return queues.map(queue -> new QueueReport.Total(queue.queueManager(), queue.queue(), queue.deadLetter(),
                queue.count())).toList();
    }

    /** Adds the reported queues that are not counted yet. Ports on any servers may share one. */
    static FailureOverview withQueues(FailureOverview here, Map<String, QueueReport> reports, List<String> warnings) {
        List<QueueCounts> queues = new ArrayList<>(here.queues());
        reports.forEach((port, report) -> queues.addAll(report.queues().stream()
                .filter(total -> queues.stream().noneMatch(known -> known.queue().equals(total.queue())
                        && known.queueManager().equals(total.queueManager())))
                .map(total -> counts(port, total)).toList()));
        return new FailureOverview(here.ports(), queues,
                new Freshness(here.freshness().checkedAt(), here.freshness().indexing(), warnings));
    }

    /** The same for a user of some ports, who is told only of their own messages. */
    static FailureOverview withOwnMessages(FailureOverview here, Map<String, QueueReport> reports) {
        List<QueueCounts> queues = new ArrayList<>(here.queues());
        reports.forEach((port, report) -> {
            if (!here.ports().containsKey(port)) {
                report.own().forEach(total -> queues.add(counts(port, total)));
            }
        });
        return new FailureOverview(here.ports(), queues, here.freshness());
    }

    private static QueueCounts counts(String port, QueueReport.Total total) {
        return new QueueCounts(total.queueManager(), total.queue(), total.deadLetter(), total.count(), List.of(port));
    }
}
