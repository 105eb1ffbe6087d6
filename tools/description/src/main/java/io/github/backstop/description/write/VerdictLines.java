// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.write;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.application.Verdict;
import io.github.backstop.description.archive.Source;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.Installation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The verdicts as text. Each step stands once, whichever servers and applications need it. */
public final class VerdictLines {

    /** The message id and the line of a finding that says the same as a step. */
    public record Citation(String id, Source source) { }

    private final Installation plan;
    private final Set<TargetServer> wanted;
    private final Function<Change, Optional<Citation>> citations;
    /** The application under which each step stands. */
    private final Map<Change, String> listedFor = new HashMap<>();
    private final List<String> lines = new ArrayList<>();

    private VerdictLines(Installation plan, Set<TargetServer> wanted, Function<Change, Optional<Citation>> citations) {
        this.plan = plan;
        this.wanted = wanted;
        this.citations = citations;
    }

    public static List<String> of(Installation plan, Set<TargetServer> servers) {
        return of(plan, servers, step -> Optional.empty());
    }

    public static List<String> of(Installation plan, Set<TargetServer> servers,
                                  Function<Change, Optional<Citation>> citations) {
        VerdictLines text = new VerdictLines(plan, servers, citations);
        plan.applications().forEach(text::application);
        text.notChecked();
        return text.lines;
    }

    private void application(ApplicationPlan application) {
        String name = application.name();
        List<TargetServer> clean = servers(application, Verdict::runs);
        if (!clean.isEmpty()) {
            lines.add("BSTP2400I " + name + " runs on " + join(clean, ", ") + " as far as was checked: nothing found");
        }
        List<TargetServer> starting = servers(application, one -> one.result() == Verdict.Result.FAILS_IF_CALLED);
        if (!starting.isEmpty()) { // scripts take this id for any application that needs changes
            boolean ofCode = application.verdicts().stream().filter(one -> wanted.contains(one.server()))
                    .flatMap(one -> one.changes().stream()).anyMatch(VerdictLines::mattersIfCalled);
            lines.add("BSTP2401W " + name + " needs these changes on " + join(starting, ", ") + ": see "
                    + (ofCode ? "BSTP2410W" : "BSTP2421W") + " below");
        }
        List<TargetServer> blocked = servers(application, one -> one.result() == Verdict.Result.CANNOT_START);
        if (!blocked.isEmpty()) {
            lines.add("BSTP2401W " + name + " needs these changes on " + join(blocked, ", ")
                    + ": it cannot start without them");
            steps(application, blocked, Change::blocksStart);
        }
        warnings(application, VerdictLines::mattersIfCalled, "BSTP2410W " + name + " fails on ",
                " if this code is called:");
        warnings(application, change -> !change.blocksStart() && change.ofServer(), "BSTP2421W " + name + " fails on ",
                " unless the server already has these:");
    }

    private static boolean mattersIfCalled(Change change) {
        return !change.blocksStart() && !change.ofServer();
    }

    private void warnings(ApplicationPlan application, Predicate<Change> kind, String before, String after) {
        List<TargetServer> servers = servers(application, one -> one.changes().stream().anyMatch(kind));
        if (!servers.isEmpty()) {
            lines.add(before + join(servers, ", ") + after);
            steps(application, servers, kind);
        }
    }

    private void steps(ApplicationPlan application, List<TargetServer> servers, Predicate<Change> kind) {
        SimilarLines steps = new SimilarLines();
        Map<String, Integer> listedEarlier = new LinkedHashMap<>();
        for (Change change : application.verdicts().stream().flatMap(verdict -> verdict.changes().stream())
                .filter(kind).filter(change -> !Collections.disjoint(servers, change.servers())).distinct()
                .toList()) {
            Optional<Citation> citation = citations.apply(change);
            String earlier = listedFor.putIfAbsent(change, application.name());
            if (earlier != null) {
                listedEarlier.merge(earlier, 1, Integer::sum);
                continue;
            }
            List<TargetServer> own = servers.stream().filter(change.servers()::contains).toList();
            String id = citation.map(one -> one.id() + " ").orElse("");
            Source source = citation.map(Citation::source).orElse(new Source(change.file(), 1));
            String opening = "  - " + (change.text().contains(id.strip()) ? "" : id)
                    + (own.equals(servers) ? "" : "on " + join(own, " and ") + ", ");
            steps.add(opening, source, (source.line() > 1 ? source : source.file()) + " ", change.text());
        }
        lines.addAll(steps.entries());
        listedEarlier.forEach((other, count) -> lines.add("  - " + count
                + (count == 1 ? " step that is" : " steps that are") + " listed for " + other));
    }

    private void notChecked() {
        Map<List<String>, List<String>> applications = new LinkedHashMap<>();
        plan.applications().forEach(application -> application.verdicts().stream().findFirst().ifPresent(verdict ->
                applications.computeIfAbsent(verdict.notChecked(), key -> new ArrayList<>()).add(application.name())));
        applications.forEach((what, names) ->
                lines.add("BSTP2411I not checked for " + String.join(", ", names) + ": " + String.join("; ", what)));
    }

    private List<TargetServer> servers(ApplicationPlan application, Predicate<Verdict> condition) {
        return application.verdicts().stream().filter(condition).map(Verdict::server).filter(wanted::contains)
                .toList();
    }

    private static String join(List<TargetServer> servers, String separator) {
        return servers.stream().map(TargetServer::toString).collect(Collectors.joining(separator));
    }
}
