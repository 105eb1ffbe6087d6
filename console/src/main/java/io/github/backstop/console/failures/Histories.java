// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.port.failure.IdSearch;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the history for people. A move of IBM's client is recorded when its message is seen, so this looks first. */
public record Histories(Journal journal, FailedMessages messages) {

    /** For a search that has found neither a message nor a history. */
    public static final String NOT_RECORDED = "Processed messages are not recorded, unless they had failed before. "
            + "To find the history of one that had, search for its message id.";

    private static final int MOST_IN_SEARCH = 20;
    /** Any other text would cost a scan of the whole journal. */
    private static final Pattern ID = Pattern.compile("(?i)ID:\\S+|(?:…|\\.{3})?[0-9a-f]{16}");
    private static final Set<JournalEntry.Kind> ENDINGS = Set.of(JournalEntry.Kind.MOVE, JournalEntry.Kind.COMMIT);

    public List<JournalEntry> read(HistoryQuery query) {
        if (query.messageId().isEmpty()) {
            if (query.kinds().equals(Set.of(JournalEntry.Kind.MOVE))) {
                messages.overview();
            }
            return journal.history(query);
        }
        List<JournalEntry> entries = journal.history(query);
        if (!entries.isEmpty() && ENDINGS.contains(entries.get(0).kind())) {
            return entries;
        }
        messages.joinHistories();
        return journal.history(query);
    }

    /** Returns the latest entries of the message whose id a finished search has found on no queue; usually none. */
    public List<JournalEntry> ofMissing(SearchResult found, String port, String text) {
        boolean missing = found.failed().total() == 0 && found.others().isEmpty()
                && found.failed().search().filter(search -> search.state() == JobState.DONE).isPresent();
        if (!missing || !ID.matcher(IdSearch.whole(text)).matches()) {
            return List.of();
        }
        try {
            return journal.history(HistoryQuery.latest(MOST_IN_SEARCH).port(port).messageId(text.strip()));
        } catch (JournalUnavailableException down) {
            return List.of(); // the search names the unavailable journal
        }
    }
}
