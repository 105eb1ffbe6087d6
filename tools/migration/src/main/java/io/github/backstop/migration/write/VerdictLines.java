// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.application.Verdict;
import io.github.backstop.description.archive.Source;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.migration.plan.Finding;
import io.github.backstop.migration.plan.ServerPlan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The verdicts as text. Each step stands once, whichever servers and applications need it. */
public final class VerdictLines {

    private final ServerPlan plan;
    private final Map<Path, List<Finding>> findingsByFile;
    private final Set<Finding> repeated = new HashSet<>();
    /** The application under which each step stands. */
    private final Map<Change, String> listedFor = new HashMap<>();
    private final List<String> lines = new ArrayList<>();

    public VerdictLines(ServerPlan plan) {
        this.plan = plan;
        findingsByFile = plan.findings().stream().collect(Collectors.groupingBy(finding -> finding.source().file()));
        plan.applications().forEach(this::application);
        notChecked();
    }

    public List<String> lines() {
        return List.copyOf(lines);
    }

    /** Returns the entries for those findings that need a decision, and that no step repeats. */
    public List<String> otherFindings() {
        SimilarLines others = new SimilarLines();
        plan.findings().stream().filter(finding -> finding.needsDecision() && !repeated.contains(finding))
                .forEach(finding -> others.add(finding.kind().id() + " ", finding.source(), finding.source() + ": ",
                        finding.brief()));
        return others.entries();
    }

    private void application(ApplicationPlan application) {
        String name = application.name();
        List<TargetServer> clean = servers(application, Verdict::runs);
        if (!clean.isEmpty()) {
            lines.add("BSTP2400I " + name + " runs on " + join(clean, ", ") + " as far as was checked: nothing found");
        }
        List<TargetServer> starting = servers(application, one -> one.result() == Verdict.Result.FAILS_IF_CALLED);
        if (!starting.isEmpty()) { // scripts take this id for any application that needs changes
            lines.add("BSTP2401W " + name + " needs these changes on " + join(starting, ", ")
                    + ": see BSTP2410W below");
        }
        List<TargetServer> blocked = servers(application, one -> one.result() == Verdict.Result.CANNOT_START);
        if (!blocked.isEmpty()) {
            lines.add("BSTP2401W " + name + " needs these changes on " + join(blocked, ", ")
                    + ": it cannot start without them");
            steps(application, blocked, Change::blocksStart);
        }
        Predicate<Change> whenCalled = change -> !change.blocksStart();
        List<TargetServer> failing = servers(application, one -> one.changes().stream().anyMatch(whenCalled));
        if (!failing.isEmpty()) {
            lines.add("BSTP2410W " + name + " fails on " + join(failing, ", ") + " if this code is called:");
            steps(application, failing, whenCalled);
        }
    }

    private void steps(ApplicationPlan application, List<TargetServer> servers, Predicate<Change> wanted) {
        SimilarLines steps = new SimilarLines();
        Map<String, Integer> listedEarlier = new LinkedHashMap<>();
        for (Change change : application.verdicts().stream().flatMap(verdict -> verdict.changes().stream())
                .filter(wanted).distinct().toList()) {
            List<Finding> findings = findingsOf(change);
            repeated.addAll(findings);
            String earlier = listedFor.putIfAbsent(change, application.name());
            if (earlier != null) {
                listedEarlier.merge(earlier, 1, Integer::sum);
                continue;
            }
            List<TargetServer> own = servers.stream().filter(change.servers()::contains).toList();
            String id = findings.isEmpty() ? "" : findings.get(0).kind().id() + " ";
            Source source = findings.isEmpty() ? new Source(change.file(), 1) : findings.get(0).source();
            String opening = "  - " + (change.text().contains(id.strip()) ? "" : id)
                    + (own.equals(servers) ? "" : "on " + join(own, " and ") + ", ");
            steps.add(opening, source, (source.line() > 1 ? source : source.file()) + " ", change.text());
        }
        lines.addAll(steps.entries());
        listedEarlier.forEach((other, count) -> lines.add("  - " + Counts.of(count, "step that is", "steps that are")
                + " listed for " + other));
    }

    /** A finding puts its subject before the text of a step, or a step quotes the finding of a resource. */
    private List<Finding> findingsOf(Change change) {
        return findingsByFile.getOrDefault(change.file(), List.of()).stream()
                .filter(finding -> finding.text().endsWith(change.text()) || change.text().endsWith(finding.text()))
                .toList();
    }

    private void notChecked() {
        Map<List<String>, List<String>> applications = new LinkedHashMap<>();
        plan.applications().forEach(application -> application.verdicts().stream().findFirst().ifPresent(verdict ->
                applications.computeIfAbsent(verdict.notChecked(), key -> new ArrayList<>()).add(application.name())));
        applications.forEach((what, names) ->
                lines.add("BSTP2411I not checked for " + String.join(", ", names) + ": " + String.join("; ", what)));
    }

    private static List<TargetServer> servers(ApplicationPlan application, Predicate<Verdict> condition) {
        return application.verdicts().stream().filter(condition).map(Verdict::server).toList();
    }

    private static String join(List<TargetServer> servers, String separator) {
        return servers.stream().map(TargetServer::toString).collect(Collectors.joining(separator));
    }
}
