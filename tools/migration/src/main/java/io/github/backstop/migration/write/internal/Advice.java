// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write.internal;

import io.github.backstop.migration.internal.Namespace;
import io.github.backstop.migration.internal.Verdict;
import io.github.backstop.migration.plan.ApplicationPlan;
import io.github.backstop.migration.plan.PortPlan;
import io.github.backstop.migration.plan.ServerPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The verdicts and suggestions, as the report and the terminal show them. */
public final class Advice {

    private Advice() { }

    /** Servers that need the same changes share their lines. */
    public static List<String> lines(ServerPlan plan) {
        List<String> lines = new ArrayList<>();
        for (ApplicationPlan application : plan.applications()) {
            application.verdicts().stream().collect(Collectors.groupingBy(Verdict::changes, LinkedHashMap::new,
                    Collectors.mapping(verdict -> verdict.server().toString(), Collectors.joining(", "))))
                    .forEach((changes, servers) -> {
                        lines.add(changes.isEmpty() ? "BSTP2400I " + application.name() + " runs on " + servers
                                : "BSTP2401W " + application.name() + " needs these changes on " + servers + ":");
                        changes.forEach(change -> lines.add("  - " + change.file() + " " + change.text()));
                    });
        }
        if (plan.namespace() == Namespace.JAVAX) {
            lines.add("BSTP2406I the files are for javax: install backstop-javax.rar on Open Liberty or WildFly 26, "
                    + "with Java 17; for Jakarta EE, migrate with --target jakarta");
        }
        suggestions(plan).forEach(text -> lines.add("BSTP2405I " + text));
        return lines;
    }

    public static List<String> suggestions(ServerPlan plan) {
        List<String> onQueues = plan.ports().stream()
                .filter(port -> !port.activation().getOrDefault("destinationType", "").endsWith("Topic"))
                .map(PortPlan::jndiName).toList();
        return onQueues.isEmpty()
                ? List.of() : List.of("consider outageDetection=true on " + String.join(", ", onQueues)
                + ": a port then pauses while a database is down, instead of treating good messages as poison. It is "
                + "not set, because the old server did not do that, and it is refused with BOTHRESH(1)");
    }
}
