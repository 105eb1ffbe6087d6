// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.write.internal;

import io.github.backstop.migration.internal.Change;
import io.github.backstop.migration.internal.LibertyFeatures;
import io.github.backstop.migration.internal.Namespace;
import io.github.backstop.migration.internal.Origin;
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
    private static final String UNMAPPABLE_ACTION = "com.ibm.mq.cfg.jmqi.UnmappableCharacterAction";

    private Advice() { }

    /** Returns what comes before the findings: what the ports do in an outage, and which files to use. */
    public static List<String> opening(ServerPlan plan) {
        List<String> lines = new ArrayList<>();
        outages(plan).forEach(text -> lines.add("BSTP2412W " + text));
        if (plan.setup().production()) {
            lines.add("BSTP2416W the ports have profile=production, which needs BOTHRESH(0) and a BOQNAME on each "
                    + "input queue; review production.mqsc and run it");
        }
        plan.setup().edits().ifPresent(edits -> lines.add("BSTP2413I to stay on this kind of server, compare edited/ "
                + "with " + edits.root() + ", copy it there, and " + edits.installation()
                + (plan.origin().type() == Origin.Type.WILDFLY && !plan.applications().isEmpty()
                        ? ". Deploy the applications of edited-apps/" : "")
                + ". It has " + edits.files().keySet() + " with their variables and passwords as they were, so it "
                + "needs no secrets.env"));
        return lines;
    }

    /** Returns what ports without the profile do when something else fails. */
    public static List<String> outages(ServerPlan plan) {
        if (plan.setup().production() || (plan.ports().isEmpty() && !plan.origin().isIbmAdapter())) {
            return List.of();
        }
        long seconds = plan.ports().stream().map(PortPlan::settings).mapToLong(settings ->
                Long.parseLong(settings.getOrDefault("recoveryRetries", "5"))
                        * Long.parseLong(settings.getOrDefault("recoveryInterval", "60"))).min().orElse(-1);
        return List.of("while a database is down, good messages count as poison, as on the old server: they go to the "
                        + "backout queue at BOTHRESH, or stop the port at its limit of failures",
                "a port that cannot reach its queue manager " + (seconds < 0 ? "in reconnectionRetryCount attempts"
                        : "for " + seconds + " s" + (plan.ports().size() > 1 ? " (the shortest limit)" : ""))
                        + " stops until an operator starts it; --profile production avoids both");
    }

    /** Servers that need the same changes share their lines. */
    public static List<String> lines(ServerPlan plan) {
        List<String> lines = new ArrayList<>();
        for (ApplicationPlan application : plan.applications()) {
            application.verdicts().stream().collect(Collectors.groupingBy(Verdict::changes, LinkedHashMap::new,
                            Collectors.mapping(verdict -> verdict.server().toString(), Collectors.joining(", "))))
                    .forEach((changes, servers) -> lines.addAll(verdict(application.name(), changes, servers)));
            application.verdicts().stream().findFirst().ifPresent(verdict -> lines.add("BSTP2411I not checked for "
                    + application.name() + ": " + String.join("; ", verdict.notChecked())));
        }
        clientChanges(plan).forEach(text -> lines.add("BSTP2420I " + text));
        if (plan.namespace() == Namespace.JAVAX) {
            lines.add("BSTP2406I the files are for javax: install backstop-javax.rar on Open Liberty or WildFly 26, "
                    + "with Java 17; for Jakarta EE, migrate with --target jakarta");
        }
        List<String> old = plan.origin().liberty().features().stream().filter(LibertyFeatures::isTooOldForConsole)
                .toList();
        lines.add("BSTP2418I the console starts stopped ports and serves /backstop/health; install it with the file "
                + "<server>-console" + (old.isEmpty() || plan.namespace() != plan.origin().namespace() ? ""
                        : ". On Liberty, first raise " + old + " to the level of its features"));
        suggestions(plan).forEach(text -> lines.add("BSTP2405I " + text));
        return lines;
    }

    /** Returns how IBM's client may differ from WebSphere's. The property is not set, because it alters text. */
    public static List<String> clientChanges(ServerPlan plan) {
        boolean hasMessaging = !plan.pools().isEmpty()
                || plan.applications().stream().anyMatch(one -> one.contents().factoryLookup().isPresent());
        boolean decided = plan.setup().runtime().properties().containsKey(UNMAPPABLE_ACTION);
        if (!hasMessaging || decided || plan.origin().isIbmAdapter()) {
            return List.of();
        }
        return List.of("WebSphere before 9.0 replaced characters that a message's CCSID lacks, such as a euro sign in "
                + "CCSID 500; reading or sending them now throws JMSCMQ1049. If you relied on that, set the system "
                + "property " + UNMAPPABLE_ACTION + "=REPLACE");
    }

    private static List<String> verdict(String application, List<Change> changes, String servers) {
        List<String> lines = new ArrayList<>();
        if (changes.isEmpty()) {
            lines.add("BSTP2400I " + application + " runs on " + servers + " as far as was checked: nothing found");
        } else if (changes.stream().noneMatch(Change::blocksStart)) {
            // Scripts take this id for any application that needs changes.
            lines.add("BSTP2401W " + application + " needs these changes on " + servers + ": see BSTP2410W below");
        }
        for (boolean blocksStart : List.of(true, false)) {
            List<Change> own = changes.stream().filter(change -> change.blocksStart() == blocksStart).toList();
            if (!own.isEmpty()) {
                lines.add(blocksStart ? "BSTP2401W " + application + " needs these changes on " + servers
                        + ": it cannot start without them" : "BSTP2410W " + application + " fails on " + servers
                        + " if this code is called:");
                own.forEach(change -> lines.add("  - " + change.file() + " " + change.text()));
            }
        }
        return lines;
    }

    public static List<String> suggestions(ServerPlan plan) {
        List<String> onQueues = plan.ports().stream()
                .filter(port -> !port.activation().getOrDefault("destinationType", "").endsWith("Topic"))
                .map(PortPlan::jndiName).toList();
        return onQueues.isEmpty() || plan.setup().production()
                ? List.of() : List.of("consider --profile production, or retryFor=900 with BOTHRESH(0), for "
                + String.join(", ", onQueues) + ": a message is then moved only after it has failed for that long, "
                + "and one session keeps the order. It is not set, because the old server did not do that");
    }
}
