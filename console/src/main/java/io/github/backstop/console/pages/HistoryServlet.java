// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages;

import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.Histories;
import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.ViewServlet;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.console.text.Wording;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.JournalStatus;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.port.failure.IdSearch;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The journal: port events, the audit of operators' actions, and failed deliveries. */
@WebServlet("/history")
public class HistoryServlet extends ViewServlet {

    private static final long serialVersionUID = 1L;
    private static final int PAGE_SIZE = 100;

    @Inject transient Journal journal;
    @Inject transient Fleet fleet;
    @Inject transient FailedMessages messages;

    /**
     * @param older the next page, if there is one
     * @param now   where the message of this history is; empty for other lists, and after its commit
     */
    public record Page(Visit visit, List<JournalEntry> entries, Optional<Link> older, JournalStatus journal,
            String now) {

        /** Returns whether the filter is a whole id. The end of one may fit several messages. */
        public boolean isOfOneMessage() {
            String id = visit.get("messageId");
            return !id.isBlank() && IdSearch.ending(id).isEmpty();
        }

        /** An erasure leaves the audit. */
        public boolean hasErasable() {
            return isOfOneMessage() && entries.stream().anyMatch(entry -> entry.kind() != JournalEntry.Kind.ACTION);
        }
    }

    /** The journal's index needs the exact name. Two ports may differ in their case alone. */
    private String port(Visit visit) {
        String typed = visit.get("port");
        if (typed.isEmpty()) {
            return typed;
        }
        List<String> alike = fleet.view().allPorts().stream().map(FleetPort::name).filter(typed::equalsIgnoreCase)
                .toList();
        return alike.size() == 1 && visit.caller().sees(alike.get(0)) ? alike.get(0) : typed;
    }

    @Override
    protected View view(Visit visit) {
        String kind = visit.choice("kind", "", "EVENT", "ACTION", "FAILURE", "MOVE", "COMMIT");
        String before = visit.get("before");
        if (!before.matches("\\d{0,18}")) {
            throw new InvalidRequestException("%s must be the number of an entry.", Wording.parameter("before"));
        }
        HistoryQuery query = new HistoryQuery(PAGE_SIZE + 1, port(visit),
                kind.isEmpty() ? Set.of() : Set.of(JournalEntry.Kind.valueOf(kind)), visit.get("messageId"),
                visit.get("job"), before.isEmpty() ? Long.MAX_VALUE : Long.parseLong(before), visit.get("operator"),
                visit.link().time("from"), visit.link().time("to"));
        Histories histories = new Histories(journal, messages);
        List<JournalEntry> found = histories.read(query);
        Optional<Link> older = found.size() <= PAGE_SIZE ? Optional.empty()
                : Optional.of(visit.link().with("before", String.valueOf(found.get(PAGE_SIZE - 1).id())));
        return new View("history", new Page(visit, found.stream().limit(PAGE_SIZE).toList(), older, journal.status(),
                histories.now(query, found)));
    }
}
