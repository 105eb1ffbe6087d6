// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.check;

import io.github.backstop.console.check.CheckReport.CheckFinding;
import io.github.backstop.port.explain.Remedy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The findings of one rule, so that a mistake on many ports is one entry of the page. */
public record ProblemGroup(List<CheckFinding> findings) {

    /** The findings that read alike. */
    public record Case(String text, List<Remedy.Step> fix, List<String> servers) { }

    static List<ProblemGroup> of(List<CheckFinding> worstFirst) {
        return worstFirst.stream().collect(Collectors.groupingBy(CheckFinding::rule, LinkedHashMap::new,
                Collectors.toList())).values().stream().map(ProblemGroup::new).toList();
    }

    public CheckFinding first() {
        return findings.get(0);
    }

    public boolean hasOneFix() {
        return findings.stream().map(CheckFinding::remedy).distinct().count() == 1;
    }

    /** Returns each case with its subjects. */
    public Map<Case, List<String>> cases() {
        return findings.stream().collect(Collectors.groupingBy(
                one -> new Case(one.textWithCause(), one.steps(), one.servers()), LinkedHashMap::new,
                Collectors.mapping(CheckFinding::subject, Collectors.toList())));
    }
}
