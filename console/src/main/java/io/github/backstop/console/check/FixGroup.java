// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.check;

import io.github.backstop.console.check.CheckReport.CheckFinding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Findings that one fix mends, so that a mistake on many ports is one entry of the page. */
public record FixGroup(List<CheckFinding> findings) {
    /** A fix may go on with the particulars of one port. A condition before it is no fix by itself. */
    private static final Pattern PARTICULARS = Pattern.compile("(?s)^(?!if |for )(.*?)( in place of|,) .*");

    /** The findings of one rule that read alike. */
    public record Case(String rule, String text, String remedy, List<String> servers) { }

    /** A rule's findings stay together, since their fixes mostly differ only in names and numbers. */
    static List<FixGroup> of(List<CheckFinding> worstFirst) {
        Map<String, String> fixOfRule = new HashMap<>();
        Map<String, List<CheckFinding>> groups = new LinkedHashMap<>();
        for (CheckFinding finding : worstFirst) {
            String fix = fixOfRule.computeIfAbsent(finding.severity() + finding.rule(),
                    any -> finding.severity() + start(finding));
            groups.computeIfAbsent(fix, any -> new ArrayList<>()).add(finding);
        }
        return groups.values().stream().map(FixGroup::new).toList();
    }

    private static String start(CheckFinding finding) {
        return PARTICULARS.matcher(finding.remedy()).replaceFirst("$1");
    }

    public CheckFinding first() {
        return findings.get(0);
    }

    public boolean hasOneFix() {
        return findings.stream().map(CheckFinding::remedy).distinct().count() == 1;
    }

    /** Returns the fix as far as all share it, or else the first as an example. */
    public String fix() {
        if (hasOneFix()) {
            return first().remedy();
        }
        return findings.stream().map(FixGroup::start).distinct().count() == 1 ? start(first())
                : first().remedy() + " (for " + first().subject() + "; the others are above)";
    }

    public String rules() {
        return findings.stream().map(CheckFinding::rule).distinct().collect(Collectors.joining(", "));
    }

    public String heading() {
        long others = findings.stream().map(CheckFinding::subject).distinct().count() - 1;
        return first().subject() + (others == 0 ? "" : " and " + others + " more");
    }

    /** Returns each case with its subjects. */
    public Map<Case, String> cases() {
        return findings.stream().collect(Collectors.groupingBy(
                one -> new Case(one.rule(), one.text(), one.remedy(), one.servers()), LinkedHashMap::new,
                Collectors.mapping(CheckFinding::subject, Collectors.joining(", "))));
    }
}
