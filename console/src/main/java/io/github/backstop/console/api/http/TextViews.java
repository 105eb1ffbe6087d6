// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.http;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.console.api.model.JobList;
import io.github.backstop.console.api.model.JournalPage;
import io.github.backstop.console.api.model.Message;
import io.github.backstop.console.api.model.SearchAnswer;
import io.github.backstop.console.api.model.Waiting;
import io.github.backstop.console.check.CheckReport;
import io.github.backstop.console.failures.FailureGroup;
import io.github.backstop.console.failures.FailureGroups;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.MessagePage;
import io.github.backstop.console.failures.SearchHit;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.ports.WaitingMessage;
import io.github.backstop.port.failure.CauseLine;
import io.github.backstop.port.failure.Variant;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the columns for answers that are too wide or too deeply nested for a terminal. */
final class TextViews {

    public record GroupRow(String id, long count, Instant newest, String ports, String cause, String variant,
            Optional<Instant> firstExpiry, String example) { }

    public record MessageRow(String id, Instant time, String queue, String origin, String cause,
            Optional<Instant> expires) { }

    public record HitRow(String id, SearchHit.Whereabouts state, String queue, String port, String job,
            Optional<Instant> due, Optional<Instant> expires, String next, String cause, Optional<Instant> time,
            String correlationId) { }

    public record WaitingGroupRow(String id, long count, String codes, String cause, String pattern) { }

    public record WaitingText(long waitingCount, Map<String, Long> waitingCauses, boolean clocksRun,
            List<WaitingGroupRow> waitingGroups, List<WaitingMessage> waitingMessages) { }

    public record JobRow(String id, Instant started, String action, JobState state, int total, int done, int refused,
            String operator) { }

    public record EntryRow(Instant at, JournalEntry.Kind kind, String server, String port, String operator,
            String messageId, String text) { }

    private TextViews() {
    }

    static Object of(Object answer) {
        if (answer instanceof FailureGroups groups) {
            return table(groups.groups(), group -> new GroupRow(group.id(), group.count(), group.newest(),
                    String.join(",", group.ports()), joined(group.cause().title(), " at ", group.cause().frame()),
                    variant(group), group.firstExpiry(), CauseLine.exception(group.example())));
        } else if (answer instanceof MessagePage page) {
            return table(page.messages(), message -> new MessageRow(message.id(), message.time(), message.queue(),
                    message.origin(), cause(message.cause().title(), message.detail()), message.expires()));
        } else if (answer instanceof SearchAnswer found) {
            return hits(found);
        } else if (answer instanceof Waiting waiting) {
            return new WaitingText(waiting.waitingCount(), waiting.waitingCauses(), waiting.clocksRun(),
                    waiting.waitingGroups().stream().map(group -> new WaitingGroupRow(group.id(), group.count(),
                            group.codes(), group.example().isEmpty() ? group.title() : group.example(),
                            group.pattern())).toList(),
                    waiting.waitingMessages());
        } else if (answer instanceof JobList list) {
            return table(list.jobs(), job -> new JobRow(job.id(), job.started(),
                    job.action() + (job.dryRun() ? " (dry run)" : ""), job.state(), job.total(), job.done(),
                    job.refused(), job.operator()));
        } else if (answer instanceof JournalPage page) {
            return entries(page.entries());
        } else if (answer instanceof CheckReport report) {
            return new Message(report.text());
        }
        return answer;
    }

    private static Object entries(List<JournalEntry> entries) {
        return table(entries, entry -> new EntryRow(entry.at(), entry.kind(), entry.server(), entry.port(),
                entry.operator(), entry.messageId(), joined(entry.text(), "; ", entry.detail())));
    }

    /** An empty table reads "none", which only a search that has read everything may say. */
    private static Object hits(SearchAnswer found) {
        if (!found.history().isEmpty()) {
            return entries(found.history());
        }
        if (found.hits().isEmpty() && !(found.search().state() == JobState.DONE && found.unread().isEmpty())) {
            return new Message("No match in what was read. The search is incomplete.");
        }
        return table(found.hits(), hit -> new HitRow(hit.id(), hit.state(), hit.queue(), hit.port(), hit.job(),
                hit.due(), hit.expires(), hit.next(), hit.cause(), hit.time(), hit.correlationId()));
    }

    /** Returns a line for each part that a search has not read, and nothing for another answer. */
    static String unread(Object answer) {
        if (!(answer instanceof SearchAnswer found)) {
            return "";
        }
        JobState state = found.search().state();
        return Stream.concat(state == JobState.DONE ? Stream.empty() : Stream.of("The search is " + state + "."),
                found.unread().stream()).map(line -> SafeText.line(line) + "\n").collect(Collectors.joining());
    }

    private static <T> Map<String, List<Record>> table(List<T> items, Function<T, Record> row) {
        return Map.of("rows", items.stream().map(row).toList());
    }

    private static String variant(FailureGroup group) {
        Variant variant = group.cause().variant();
        return group.variants() > 1 ? group.variants() + " variants"
                : variant.codes().isEmpty() ? variant.pattern() : joined(variant.codes(), ": ", variant.pattern());
    }

    /** The detail usually starts with the exception's class already. */
    static String cause(String title, String detail) {
        return detail.equals(title) || detail.startsWith(title + ": ") ? detail : joined(title, ": ", detail);
    }

    private static String joined(String first, String separator, String second) {
        return second.isEmpty() ? first : first + separator + second;
    }
}
