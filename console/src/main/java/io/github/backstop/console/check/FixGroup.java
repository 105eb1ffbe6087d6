// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.check;

import io.github.backstop.console.check.CheckReport.CheckFinding;
import io.github.backstop.port.check.PortFindings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Findings that one fix mends, so that a mistake on many ports is one entry of the page. */
public record FixGroup(List<CheckFinding> findings) {
    /** More fixes of one rule mostly differ only in names and numbers, and would fill the page. */
    private static final int MAX_FIXES_OF_RULE = 3;

    /** The findings of one rule that read alike. */
    public record Case(String rule, String text, String remedy, List<String> servers) { }

    static List<FixGroup> of(List<CheckFinding> worstFirst) {
        Map<String, Set<String>> fixes = worstFirst.stream().collect(Collectors.groupingBy(CheckFinding::rule,
                Collectors.mapping(CheckFinding::remedy, Collectors.toSet())));
        return worstFirst.stream().collect(Collectors.groupingBy(
                finding -> finding.severity() + key(finding, fixes.get(finding.rule()).size()),
                LinkedHashMap::new, Collectors.toList())).values().stream().map(FixGroup::new).toList();
    }

    private static String key(CheckFinding finding, int fixesOfRule) {
        if (PortFindings.needsProfile(finding.rule(), finding.remedy())) {
            return PortFindings.SET_PROFILE;
        }
        return fixesOfRule > MAX_FIXES_OF_RULE ? finding.rule() : finding.remedy();
    }

    public CheckFinding first() {
        return findings.get(0);
    }

    public boolean hasOneFix() {
        return findings.stream().map(CheckFinding::remedy).distinct().count() == 1;
    }

    /** Returns the fix that all share, or else the first as an example. */
    public String fix() {
        if (hasOneFix()) {
            return first().remedy();
        }
        return PortFindings.needsProfile(first().rule(), first().remedy()) ? PortFindings.SET_PROFILE
                : first().remedy() + " (for " + first().subject() + "; the others have theirs below)";
    }

    public String rules() {
        return findings.stream().map(CheckFinding::rule).distinct().collect(Collectors.joining(", "));
    }

    /** Returns each case with its subjects. */
    public Map<Case, List<String>> cases() {
        return findings.stream().collect(Collectors.groupingBy(
                one -> new Case(one.rule(), one.textWithCause(), one.remedy(), one.servers()), LinkedHashMap::new,
                Collectors.mapping(CheckFinding::subject, Collectors.toList())));
    }
}
