// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Selects one page of the history, newest first. An empty string matches everything.
 *
 * @param before   only entries that are listed after the one with this id match
 * @param operator a user's name, from whatever address
 * @param from     inclusive
 * @param to       exclusive
 */
public record HistoryQuery(int limit, String port, Set<JournalEntry.Kind> kinds, String messageId, String job,
                           long before, String operator, Optional<Instant> from, Optional<Instant> to) {

    public static final int MAX_LIMIT = 1000;

    public HistoryQuery {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("limit must be between 1 and " + MAX_LIMIT + ", but is " + limit);
        }
        kinds = kinds.isEmpty() ? Set.of(JournalEntry.Kind.values()) : Set.copyOf(kinds);
    }

    public static HistoryQuery latest(int limit) {
        return new HistoryQuery(limit, "", Set.of(), "", "", Long.MAX_VALUE, "", Optional.empty(), Optional.empty());
    }

    public HistoryQuery port(String name) {
        return new HistoryQuery(limit, name, kinds, messageId, job, before, operator, from, to);
    }

    public HistoryQuery kinds(JournalEntry.Kind... wanted) {
        return new HistoryQuery(limit, port, Set.copyOf(List.of(wanted)), messageId, job, before, operator, from, to);
    }

    public HistoryQuery messageId(String id) {
        return new HistoryQuery(limit, port, kinds, id, job, before, operator, from, to);
    }

    public HistoryQuery job(String id) {
        return new HistoryQuery(limit, port, kinds, messageId, id, before, operator, from, to);
    }

    public HistoryQuery before(long entryId) {
        return new HistoryQuery(limit, port, kinds, messageId, job, entryId, operator, from, to);
    }

    public HistoryQuery operator(String name) {
        return new HistoryQuery(limit, port, kinds, messageId, job, before, name, from, to);
    }

    public HistoryQuery between(Optional<Instant> start, Optional<Instant> end) {
        return new HistoryQuery(limit, port, kinds, messageId, job, before, operator, start, end);
    }
}
