// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.failures.FailureOverview;
import io.github.backstop.console.pages.html.Format;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.fleet.journal.JournalStatus;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.ports.PendingTransactions;
import io.github.backstop.port.status.Condition;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All ports, and whatever else an operator must know at once. */
public record Overview(Visit visit, List<PortRow> rows, PortOrder order, FailureOverview failures,
        JournalStatus journal, PendingTransactions transactions, Servers servers) {

    /** Trouble comes first, because a browser tab shows only the start. */
    public String title() {
        StringJoiner trouble = new StringJoiner(", ").setEmptyValue("Ports");
        counted(rows.stream().filter(row -> row.isDown() || holdsUp(row)))
                .forEach((kind, count) -> trouble.add(count + " " + kind));
        if (failures.total() > 0) {
            trouble.add(Format.number(failures.total()) + " failed");
        }
        if (!transactions.all().isEmpty()) {
            trouble.add(transactions.all().size() + " in doubt");
        }
        if (!servers.orphanedBranches().isEmpty()) {
            trouble.add("branches to settle");
        }
        return trouble.toString();
    }

    public long down() {
        return rows.stream().filter(PortRow::isDown).count();
    }

    /** Counts the ports whose messages wait although they are not down. */
    public long stuck() {
        return rows.stream().filter(row -> holdsUp(row) && !row.isDown()).count();
    }

    private static boolean holdsUp(PortRow row) {
        return row.fleet().isStuck() || row.condition() == Condition.FAILING;
    }

    /** Counts each queue once, with the messages that belong to no port. */
    public long total(boolean deadLetters) {
        return failures.queues().stream().filter(queue -> queue.deadLetter() == deadLetters)
                .mapToLong(FailureOverview.QueueCounts::count).sum();
    }

    public String summary() {
        Map<String, Long> counts = counted(rows.stream());
        String count = Format.count(rows.size(), "port");
        if (counts.size() == 1) {
            return count + (rows.size() == 1 ? ", " : ", all ") + kind(rows.get(0));
        }
        return count + ": " + counts.entrySet().stream().map(kind -> kind.getValue() + " " + kind.getKey())
                .collect(Collectors.joining(", "));
    }

    private static Map<String, Long> counted(Stream<PortRow> rows) {
        return rows.sorted(Comparator.comparing(PortRow::condition).thenComparing(Overview::kind))
                .collect(Collectors.groupingBy(Overview::kind, LinkedHashMap::new, Collectors.counting()));
    }

    private static String kind(PortRow row) {
        FleetPort port = row.fleet();
        return switch (row.condition()) {
            case PROBLEM -> "with a problem";
            case STANDBY -> "on standby";
            default -> row.condition().inSentence();
        } + (port.started() > 0 && port.started() < port.expectedServers() ? " on some servers" : "");
    }
}
