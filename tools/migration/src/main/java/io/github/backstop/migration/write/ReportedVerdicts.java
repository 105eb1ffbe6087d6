// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.description.application.Change;
import io.github.backstop.description.application.TargetServer;
import io.github.backstop.description.write.SimilarLines;
import io.github.backstop.description.write.VerdictLines;
import io.github.backstop.migration.plan.Finding;
import io.github.backstop.migration.plan.ServerPlan;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The verdicts as text, with the findings that their steps repeat. */
public final class ReportedVerdicts {
    private final ServerPlan plan;
    private final Map<Path, List<Finding>> findingsByFile;
    private final Set<Finding> repeated = new HashSet<>();
    private final List<String> lines;

    public ReportedVerdicts(ServerPlan plan) {
        this.plan = plan;
        findingsByFile = plan.findings().stream().collect(Collectors.groupingBy(finding -> finding.source().file()));
        lines = VerdictLines.of(plan.planned(), TargetServer.ALL, this::cite);
    }

    public List<String> lines() {
        return lines;
    }

    /** Returns the entries for those findings that need a decision, and that no step repeats. */
    public List<String> otherFindings() {
        SimilarLines others = new SimilarLines();
        plan.findings().stream().filter(finding -> finding.needsDecision() && !repeated.contains(finding))
                .forEach(finding -> others.add(finding.kind().id() + " ", finding.source(), finding.source() + ": ",
                        finding.brief()));
        return others.entries();
    }

    private Optional<VerdictLines.Citation> cite(Change change) {
        List<Finding> findings = findingsOf(change);
        repeated.addAll(findings);
        return findings.stream().findFirst().map(one -> new VerdictLines.Citation(one.kind().id(), one.source()));
    }

    /** A finding puts its subject before the text of a step, or a step quotes the finding of a resource. */
    private List<Finding> findingsOf(Change change) {
        return findingsByFile.getOrDefault(change.file(), List.of()).stream()
                .filter(finding -> finding.text().endsWith(change.text()) || change.text().endsWith(finding.text()))
                .toList();
    }
}
