// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.failure;

import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.FailureGroup;
import io.github.backstop.console.failures.FailureGroups;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.MessagePage;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.ViewServlet;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.retrying.ContentSearches;
import io.github.backstop.console.retrying.RetryingMessages;
import io.github.backstop.fleet.internal.journal.Journal;
import io.github.backstop.fleet.internal.journal.JournalStatus;
import io.github.backstop.fleet.internal.member.Fleet;
import io.github.backstop.fleet.internal.member.FleetPort;
import io.github.backstop.port.internal.privacy.ViewerLimit;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Failed messages, grouped by cause or as a list. */
@WebServlet({"/failures", "/messages"})
public class FailuresServlet extends ViewServlet {

    private static final long serialVersionUID = 1L;
    private static final int PAGE_SIZE = 50;

    @Inject transient FailedMessages messages;
    @Inject transient Journal journal;
    @Inject transient Fleet fleet;
    @Inject transient ContentSearches retryingSearches;

    /**
     * The groups of one port, or of all.
     *
     * @param variants by the id of their group
     */
    public record Groups(Visit visit, FailureGroups found, Map<String, List<FailureGroup>> variants,
            JournalStatus journal, List<FleetPort> retrying) {

        /** Returns none if the group's own row says it all. */
        public List<FailureGroup> patternsOf(FailureGroup group) {
            List<FailureGroup> parts = variants.getOrDefault(group.id(), List.of());
            return parts.size() > 1 ? parts : List.of();
        }
    }

    /** One page of the messages that match. */
    public record Listing(Visit visit, Criteria criteria, Optional<FailureGroup> group, MessagePage page,
            RetryingMessages.Found retrying) {

        /** A finished list stands still, so that its rows can be read and ticked. */
        public boolean isGrowing() {
            return page.freshness().indexing() || retrying.running()
                    || page.search().filter(search -> search.state() == JobState.RUNNING).isPresent();
        }

        public boolean isComplete() {
            return !isGrowing() && page.search().filter(search -> search.state() != JobState.DONE).isEmpty();
        }
    }

    @Override
    protected View view(Visit visit) {
        Criteria criteria = Criteria.of(visit);
        if (visit.link().path().equals("failures")) {
            Map<String, List<FailureGroup>> variants = criteria.groups(messages, true).groups().stream()
                    .collect(Collectors.groupingBy(variant -> variant.cause().groupId()));
            return new View("failure/groups", new Groups(visit, criteria.groups(messages, false), variants,
                    journal.status(), new RetryingMessages(fleet).ports(visit.get("port"))));
        }
        return new View("failure/messages", new Listing(visit, criteria, criteria.group(messages),
                messages.page(criteria.query(), visit.get("cursor"), PAGE_SIZE, visit.requester()),
                retrying(visit, criteria)));
    }

    /** These messages are not in the index, so only a text or an id alone finds them. */
    private RetryingMessages.Found retrying(Visit visit, Criteria criteria) {
        Set<String> conditions = criteria.link().without("port").parameters().keySet();
        if (conditions.size() != 1 || !criteria.hasAny("text", "messageId") || !visit.get("cursor").isEmpty()) {
            return RetryingMessages.Found.NOTHING;
        }
        String text = visit.get(conditions.iterator().next());
        RetryingMessages.Found found = new RetryingMessages(fleet).find(visit.get("port"), text,
                criteria.hasAny("text") && !ViewerLimit.appliesTo(visit.operator()));
        return criteria.hasAny("text")
                ? found.and(retryingSearches.find(fleet, visit.get("port"), text, visit.operator())) : found;
    }
}
