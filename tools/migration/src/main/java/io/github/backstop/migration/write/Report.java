// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write;

import io.github.backstop.description.archive.BeanBinding;
import io.github.backstop.description.plan.ApplicationPlan;
import io.github.backstop.description.plan.Placeholder;
import io.github.backstop.description.write.Quoting;
import io.github.backstop.migration.plan.Finding;
import io.github.backstop.migration.plan.ServerPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The two files that are written for the user to read: report.txt and secrets.env. */
final class Report {
    private Report() { }

    static String text(ServerPlan plan) {
        List<String> lines = new ArrayList<>();
        lines.add("Server " + plan.server().path() + ": " + Counts.ports(plan) + ", "
                + Counts.of(plan.pools().size(), "connection factory", "connection factories") + ", "
                + Counts.of(plan.findings().stream().filter(Finding::needsDecision).toList().size(), "finding",
                        "findings"));
        ReportedVerdicts verdicts = new ReportedVerdicts(plan);
        lines.addAll(verdicts.lines());
        lines.addAll(Advice.lines(plan));
        lines.addAll(verdicts.otherFindings());
        lines.addAll(List.of("", "Carried over"));
        plan.ports().forEach(port -> lines.add("port " + port.name() + ": " + port.administered(name -> name) + " "
                + port.activation() + " beans " + port.beans().stream().map(BeanBinding::bean).toList()));
        plan.pools().forEach(pool -> lines.add(pool.type() + " " + pool.jndiName() + ": " + pool.properties()
                + (pool.secrets().isEmpty() ? "" : ", and from secrets.env " + pool.secrets().keySet())));
        plan.destinations().forEach(one -> lines.add(one.type() + " " + one.jndiName() + ": " + one.properties()
                + (one.variables().isEmpty() ? "" : ", and from secrets.env " + one.variables().keySet())));
        plan.dataSources().forEach(one -> lines.add("DataSource " + one.jndiName() + ": " + one.className() + " "
                + one.properties() + (one.isolation().isEmpty() ? "" : " " + one.isolation())));
        Map<Integer, List<String>> timeouts = new LinkedHashMap<>();
        new TreeMap<>(plan.setup().timeouts()).forEach((server, seconds) ->
                timeouts.computeIfAbsent(seconds, key -> new ArrayList<>()).add(server.toString()));
        timeouts.forEach((seconds, servers) -> lines.add("transaction timeout on " + String.join(", ", servers) + ": "
                + (seconds == 0 ? "none" : seconds + " s")));
        plan.setup().runtime().properties().forEach((name, value) -> lines.add("JVM property " + name + ": " + value));
        plan.setup().runtime().names().forEach((name, value) -> lines.add("name binding " + name + ": " + value));
        for (ApplicationPlan application : plan.applications()) {
            lines.add("application " + application.name() + ": " + (application.archive().isPresent()
                    ? "converted to apps/" + application.fileName()
                    : "descriptors only, because the cell has no archive. Pass it with --ear"));
            application.modules().forEach(module -> lines.addAll(references(module)));
        }
        if (!plan.remarks().isEmpty()) {
            lines.addAll(List.of("", "Left behind"));
            lines.addAll(plan.remarks());
        }
        return lines.stream().map(line -> Quoting.line(line) + "\n").collect(Collectors.joining());
    }

    /** Returns one line for each bean, and one for a web module's own references. */
    private static List<String> references(ApplicationPlan.ModulePlan module) {
        Map<String, String> byBean = new LinkedHashMap<>();
        module.references().forEach(bound -> byBean.merge(bound.reference().bean(),
                bound.reference().name() + " -> " + bound.jndiName(), (earlier, next) -> earlier + ", " + next));
        return byBean.entrySet().stream()
                .map(bean -> "  " + module.module().path() + " " + bean.getKey() + ": " + bean.getValue()).toList();
    }

    /** Returns the entries that the existing file lacks, so that a second run keeps what the user has filled in. */
    static String missingSecrets(ServerPlan plan, String existing) {
        Set<String> present = existing.lines()
                .map(line -> line.replaceFirst("^\ufeff?\\s*(export\\s)?", "").split("=", 2)[0].strip())
                .collect(Collectors.toSet());
        return plan.placeholders().stream().filter(secret -> !present.contains(secret.variable()))
                .map(Report::entry)
                .collect(Collectors.joining("", existing.isEmpty()
                        ? "# Fill these in, each in single quotes. Write '' for a value that is to stay empty.\n"
                        : "", ""));
    }

    /** A shell needs some values quoted and Liberty takes quotes literally, so only a plain default is filled in. */
    private static String entry(Placeholder secret) {
        String value = secret.defaultValue();
        boolean plain = value.matches("[\\w./:,-]*");
        return "\n# " + Quoting.line(secret.description() + (plain ? "" : ". Its default was " + value)) + "\n"
                + secret.variable() + "=" + (plain ? value : "") + "\n";
    }
}
