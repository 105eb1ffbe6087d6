// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.failure;

import io.github.backstop.console.access.PortGuard;
import io.github.backstop.console.failures.BulkJobs;
import io.github.backstop.console.failures.FailedMessages;
import io.github.backstop.console.failures.FailureGroup;
import io.github.backstop.console.failures.JobPlan;
import io.github.backstop.console.failures.JobRequest;
import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.console.failures.RecentJobs;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.failures.Selection;
import io.github.backstop.console.pages.html.Format;
import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.ViewServlet;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.queues.Action;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Bulk jobs: the question before one starts, its progress, and the list of recent ones. */
@WebServlet({"/confirm", "/job", "/jobs"})
public class JobsServlet extends ViewServlet {

    private static final long serialVersionUID = 1L;

    @Inject transient BulkJobs jobs;
    @Inject transient FailedMessages messages;
    @Inject transient Journal journal;
    private final transient JobMessages handled = new JobMessages();
    @Inject
    transient Fleet fleet;

    /**
     * What an action would do.
     *
     * @param selection the API's parameters for exactly the messages that the plan counts
     * @param warnings  why the plan may leave messages out
     */
    public record Confirmation(Visit visit, String verb, Criteria criteria, Optional<FailureGroup> group, JobPlan plan,
            Link selection, Optional<Duration> undoPeriod, List<String> warnings, Map<String, String> targetNames) { }

    /**
     * Newest first.
     *
     * @param problem why jobs may be missing; usually empty
     */
    public record Recent(Visit visit, List<JobPage> jobs, String problem) { }

    @Override
    protected View view(Visit visit) {
        return switch (visit.link().path()) {
            case "confirm" -> new View("job/confirm", confirmation(visit));
            case "job" -> new View("job/page", job(visit, jobs.status(visit.get("id"))));
            default -> new View("job/list", recent(visit));
        };
    }

    private JobPage job(Visit visit, JobStatus status) {
        Optional<JobStatus> toRepeat = Optional.empty();
        if (status.action() == Action.UNDO && status.state() != JobState.RUNNING && !status.complete()) {
            toRepeat = jobs.undoneBy(status.id()).filter(delete -> delete.undoUntil().isPresent());
        }
        return JobPage.withNewFailures(visit, status, messages, fleet, handled.of(status, journal), toRepeat);
    }

    private Recent recent(Visit visit) {
        RecentJobs recent = PortGuard.visibleJobs(jobs, visit.caller());
        return new Recent(visit, recent.jobs().stream().map(job -> new JobPage(visit, job, List.of(), Map.of(),
                recent.problem().isEmpty() ? handled.of(job, journal) : List.of(), Optional.empty())).toList(),
                recent.problem());
    }

    private Confirmation confirmation(Visit visit) {
        String verb = visit.choice("verb", "resend", "move", "export", "delete");
        visit.requester().requireOperator(verb + " messages");
        Criteria criteria = Criteria.of(visit);
        List<String> ids = visit.link().all("id");
        boolean matching = !criteria.link().parameters().isEmpty() || visit.get("all").equals("true");
        if (matching != ids.isEmpty()) {
            throw new IllegalArgumentException("Select either messages, or a group or search.");
        }
        List<String> warnings = new ArrayList<>();
        List<String> present = matching ? ids : stillThere(ids, warnings);
        JobPlan plan = plan(verb, matching ? new Selection.Matching(criteria.query(), Optional.empty())
                : new Selection.Ids(present), visit.requester());
        if (!plan.messages().leftOut().isEmpty()) {
            warnings.add(plan.messages().leftOut());
        }
        return new Confirmation(visit, verb, criteria, criteria.group(messages), plan, matching
                ? criteria.confirmation().with("asOf", plan.messages().asOf().toString()).with("scope", "fleet")
                : Link.to("confirm").with("id", present),
                verb.equals("delete") ? Optional.of(jobs.undoPeriod()) : Optional.empty(), warnings,
                TargetNames.of(plan.targets().keySet(), fleet));
    }

    /** A colleague may have taken some of the ticked messages. */
    private List<String> stillThere(List<String> ids, List<String> warnings) {
        Set<String> found = messages.find(ids).flatMap(message -> Stream.of(message.id(), message.messageId()))
                .collect(Collectors.toSet());
        List<String> present = ids.stream().filter(found::contains).toList();
        if (present.isEmpty() || present.size() == ids.size()) {
            return ids;
        }
        warnings.add("Left out, because no longer on a backout or dead-letter queue: "
                + Format.count(ids.size() - present.size(), "message") + " of your selection.");
        return present;
    }

    private JobPlan plan(String verb, Selection selection, Requester requester) {
        if (verb.equals("export")) {
            return new JobPlan(jobs.preview(selection, requester), Map.of(), 0, List.of());
        }
        // only a resend knows its targets yet; a move needs just the messages, as a delete does
        Action planned = verb.equals("resend") ? Action.RESEND : Action.DELETE;
        return jobs.plan(new JobRequest(planned, selection, "", 0, 0, true, false), requester);
    }
}
