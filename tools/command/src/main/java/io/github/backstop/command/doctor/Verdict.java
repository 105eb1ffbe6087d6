// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.json.JSONObject;

/** What the probes say about one feature. */
record Verdict(ProbedFeature feature, Result result) {

    /** A feature passes only if all its probes have. */
    enum Result { PASS, FAIL, UNTRIED }

    static List<Verdict> of(Map<Probe, Finding> findings) {
        return Arrays.stream(ProbedFeature.values()).map(feature -> of(feature, findings)).toList();
    }

    private static Verdict of(ProbedFeature feature, Map<Probe, Finding> findings) {
        List<Probe> probes = Arrays.stream(Probe.values()).filter(probe -> probe.isNeededBy(feature)).toList();
        if (probes.stream().filter(findings::containsKey)
                .anyMatch(probe -> findings.get(probe).status() != Finding.Status.OK)) {
            return new Verdict(feature, Result.FAIL);
        }
        return new Verdict(feature,
                !probes.isEmpty() && findings.keySet().containsAll(probes) ? Result.PASS : Result.UNTRIED);
    }

    void print(PrintWriter out) {
        out.printf("%-8s%s%n", result, feature.label() + (result == Result.FAIL ? ": " + feature.avoidance() : ""));
    }

    JSONObject toJson() {
        return new JSONObject().put("feature", feature.label()).put("result", result.name())
                .put("avoid", result == Result.FAIL ? feature.avoidance() : "");
    }
}
