// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.failures.FailureOverview;
import io.github.backstop.console.journal.JournalStatus;
import io.github.backstop.console.pages.html.Format;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.ports.PendingTransactions;
import java.util.List;
import java.util.StringJoiner;

/** All ports, and whatever else an operator must know at once. */
public record Overview(Visit visit, List<PortRow> rows, PortOrder order, FailureOverview failures,
        JournalStatus journal, PendingTransactions transactions, Servers servers) {

    /** Trouble comes first, because a browser tab shows only the start. */
    public String title() {
        StringJoiner trouble = new StringJoiner(", ").setEmptyValue("Ports");
        if (down() > 0) {
            trouble.add(down() + " down");
        }
        if (failures.total() > 0) {
            trouble.add(Format.number(failures.total()) + " failed");
        }
        if (!transactions.branches().isEmpty()) {
            trouble.add(transactions.branches().size() + " in doubt");
        }
        return trouble.toString();
    }

    public long down() {
        return rows.stream().filter(PortRow::isDown).count();
    }

    /** Counts each queue once, with the messages that belong to no port. */
    public long total(boolean deadLetters) {
        return failures.queues().stream().filter(queue -> queue.deadLetter() == deadLetters)
                .mapToLong(FailureOverview.QueueCounts::count).sum();
    }

    public String summary() {
        long started = rows.stream().filter(row -> row.fleet().started() == row.fleet().servers()).count();
        String count = Format.count(rows.size(), "port");
        if (started == rows.size()) {
            return count + (started == 1 ? ", started" : ", all started");
        }
        if (servers.areSeveral()) {
            return count + ": " + (rows.size() - started) + " not running everywhere, " + started + " started";
        }
        if (started == 0) {
            return count + (rows.size() == 1 ? ", not running" : ", none running");
        }
        return count + ": " + (rows.size() - started) + " not running, " + started + " started";
    }
}
