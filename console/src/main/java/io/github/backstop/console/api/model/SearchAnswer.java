// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.console.failures.MessagePage;
import io.github.backstop.console.failures.SearchHit;
import io.github.backstop.console.failures.SearchProgress;
import io.github.backstop.console.failures.SearchResult;
import io.github.backstop.fleet.journal.JournalEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** What a search of all queues has found so far. */
public record SearchAnswer(
        @Schema(description = "The matches, those that most need attention first.") List<SearchHit> hits,
        @Schema(description = "A sentence for each part that was not searched or is not listed. Only if the search is "
                + "DONE and this is empty do no hits mean that no queue has such a message.") List<String> unread,
        SearchProgress search,
        @Schema(description = "If the text is the id of a message that is on no queue: its latest entries in the "
                + "journal. A message that was processed without a failure has none.") List<JournalEntry> history) {

    public static SearchAnswer of(SearchResult result) {
        MessagePage failed = result.failed();
        SearchProgress progress = failed.search().orElseThrow();
        List<String> unread = new ArrayList<>(failed.freshness().warnings());
        if (!progress.problem().isEmpty()) {
            unread.add(progress.problem());
        }
        if (failed.messages().size() < failed.total()) {
            unread.add("Only " + failed.messages().size() + " of the " + failed.total() + " matches on backout and "
                    + "dead-letter queues are listed. To list all, search the failed messages.");
        }
        unread.addAll(result.unread());
        return new SearchAnswer(Stream.concat(result.others().stream(), failed.messages().stream().map(SearchHit::of))
                .sorted(Comparator.comparing(SearchHit::state)).toList(), unread, progress, List.of());
    }

    public SearchAnswer with(List<JournalEntry> entries) {
        return new SearchAnswer(hits, unread, search, entries);
    }
}
