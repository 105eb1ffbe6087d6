// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.check;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.fleet.member.FleetServer;
import io.github.backstop.fleet.member.Releases;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.Finding.Severity;
import io.github.backstop.port.explain.Remedy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The answer of {@code backstop check}. */
public record CheckReport(
        @Schema(description = "Whether there is no error and no warning, apart from accepted ones.") boolean passed,
        @Schema(description = "Findings with the severity ERROR that are not accepted.") long errors,
        @Schema(description = "Findings with the severity WARNING that are not accepted.") long warnings,
        @Schema(description = "Names of the servers that were checked.") List<String> servers,
        @Schema(description = "Names of the ports that were checked.") List<String> ports,
        @Schema(description = "The worst first.") List<CheckFinding> findings,
        @Schema(description = "What the check cannot see. It does not affect passed.") List<NotChecked> notChecked,
        @Schema(description = "What each server runs.") List<ServerReleases> releases) {

    public record ServerReleases(
            @Schema(description = "Name of the server.") String server,
            @Schema(description = "As in fleet/servers.") String adapter,
            @Schema(description = "As in fleet/servers.") String console,
            @Schema(description = "As in fleet/servers.") String client) {

        public String text() {
            return new Releases(adapter, console, client).text();
        }
    }

    public record CheckFinding(
            @Schema(description = "ERROR, WARNING or NOTE.") String severity,
            @Schema(description = "A stable name, such as OUTAGE_MOVES_ALL.") String rule,
            @Schema(description = "A port, a data source, a connection or the server.") String subject,
            @Schema(description = "The servers on which it holds.") List<String> servers,
            @Schema(description = "What would happen.") String text,
            @Schema(description = "The setting or command that mends it.") String remedy,
            @Schema(description = "Whether the request accepts its rule.") boolean accepted,
            @Schema(description = "The exception behind it, or empty. Viewers get no exception's text.")
            String cause,
            @Schema(description = "A heading, which is the same for all findings of its rule.") String problem,
            @Schema(description = "The remedy, with each command apart.") List<Remedy.Step> steps) {

        String textWithCause() {
            return cause.isEmpty() ? text : text + ". Cause: " + cause;
        }
    }

    public record NotChecked(
            @Schema(description = "What it belongs to.") String subject,
            @Schema(description = "What was not checked.") String text,
            @Schema(description = "How to make sure of it.") String remedy,
            @Schema(description = "The remedy, with each command apart.") List<Remedy.Step> steps) { }

    /** @param found each finding with the servers on which it holds */
    static CheckReport of(List<String> servers, List<String> ports, Map<Finding, Set<String>> found,
            Set<String> accepted, List<FleetServer> present) {
        List<Finding> sorted = found.keySet().stream()
                .sorted(Comparator.comparing(Finding::severity).thenComparing(Finding::subject)).toList();
        List<CheckFinding> findings = sorted.stream().filter(one -> one.severity() != Severity.UNCHECKED)
                .map(one -> new CheckFinding(one.severity().name(), one.rule(), one.subject(),
                        List.copyOf(found.get(one)), one.text(), one.remedy(), accepted.contains(one.rule()),
                        one.cause(), one.problem(), one.fix().steps())).toList();
        long errors = count(findings, Severity.ERROR);
        long warnings = count(findings, Severity.WARNING);
        return new CheckReport(errors + warnings == 0, errors, warnings, servers, ports, findings,
                sorted.stream().filter(one -> one.severity() == Severity.UNCHECKED)
                        .map(one -> new NotChecked(one.subject(), one.text(), one.remedy(), one.fix().steps()))
                        .toList(),
                present.stream().map(one -> new ServerReleases(one.name(), one.releases().adapter(),
                        one.releases().console(), one.releases().client())).toList());
    }

    private static long count(List<CheckFinding> findings, Severity severity) {
        return findings.stream().filter(one -> !one.accepted() && one.severity().equals(severity.name())).count();
    }

    /** Returns one sentence with the result and what it covers. */
    public String summary() {
        return (passed ? "Passed: " : "Failed: ") + counted(errors, "error") + " and " + counted(warnings, "warning")
                + " for " + counted(ports.size(), "port") + " on "
                + (servers.size() == 1 ? "the server " + servers.get(0) : servers.size() + " servers") + ".";
    }

    private static String counted(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** Returns the report for a terminal. */
    public String text() {
        List<String> lines = new ArrayList<>();
        for (CheckFinding finding : findings) {
            lines.add((finding.accepted() ? "ACCEPTED" : finding.severity()) + " " + finding.rule() + ", "
                    + finding.subject()
                    + (servers.size() > 1 ? " (on " + String.join(", ", finding.servers()) + ")" : ""));
            lines.addAll(List.of("  Problem: " + finding.problem(), "  " + finding.textWithCause()));
            lines.addAll(Remedy.lines("  Fix:", finding.steps()));
            lines.add("");
        }
        if (!notChecked.isEmpty()) {
            lines.add("Not checked:");
            for (NotChecked gap : notChecked) {
                lines.add("  " + gap.subject() + ": " + gap.text());
                lines.addAll(Remedy.lines("    To do:", gap.steps()));
            }
            lines.add("");
        }
        lines.add("Releases:");
        releases.forEach(one -> lines.add("  " + one.server() + ": " + one.text()));
        lines.addAll(List.of("", summary()));
        return lines.stream().map(SafeText::line).collect(Collectors.joining("\n"));
    }
}
