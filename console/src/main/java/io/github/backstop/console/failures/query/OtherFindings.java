// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.console.failures.SearchHit;
import io.github.backstop.console.failures.SearchHit.Whereabouts;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a search has found, and left out, on queues that are not in the index. Other servers get each finding as a row
 * among the search's matches, under a key that no queue has. Guarded by its search.
 */
final class OtherFindings {
    private static final String HIT = "hit2";
    /** As 0.14.0 stored it, without the first two fields. */
    private static final String PLAIN_HIT = "hit";
    private static final String UNREAD = "unread";
    private static final String SEPARATOR = "\u001f";
    private static final int FIELDS = 12;

    private final Map<List<String>, SearchHit> hits = new LinkedHashMap<>();
    private final Set<String> unread = new LinkedHashSet<>();

    static StoredSearches.Match row(SearchHit hit) {
        // The cause and the id come last, because an application or another provider chooses them.
        return new StoredSearches.Match(HIT, String.join(SEPARATOR, text(hit.time()),
                SafeText.line(hit.correlationId()), hit.state().name(), hit.queueManager(),
                hit.queue(), hit.port(), hit.next(), text(hit.due()), text(hit.expires()), hit.job(),
                hit.cause().replace(SEPARATOR, " "), hit.id()));
    }

    static StoredSearches.Match row(String unread) {
        return new StoredSearches.Match(UNREAD, unread);
    }

    /** Ignores a match of the index. */
    void add(StoredSearches.Match row) {
        if (row.queueKey().equals(UNREAD)) {
            unread.add(row.name());
        } else if (row.queueKey().equals(PLAIN_HIT)) {
            add(new StoredSearches.Match(HIT, SEPARATOR.repeat(2) + row.name()));
        } else if (row.queueKey().equals(HIT)) {
            String[] fields = row.name().split(SEPARATOR, FIELDS);
            SearchHit hit = new SearchHit(fields[11], Whereabouts.valueOf(fields[2]), fields[3], fields[4], fields[5],
                    fields[6], time(fields[7]), time(fields[8]), fields[10], fields[9], time(fields[0]), fields[1]);
            hits.put(List.of(hit.queueManager(), hit.queue(), hit.id()), hit);
        }
    }

    /** Those that most need attention come first. */
    List<SearchHit> hits() {
        return hits.values().stream().sorted(Comparator.comparing(SearchHit::state)).toList();
    }

    List<String> unread() {
        return List.copyOf(unread);
    }

    private static String text(Optional<Instant> time) {
        return time.map(Instant::toString).orElse("");
    }

    private static Optional<Instant> time(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
    }
}
