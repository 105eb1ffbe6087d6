// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import io.github.backstop.common.log.SafeText;
import io.github.backstop.description.application.Verdict;
import io.github.backstop.description.plan.DataSourcePlan;
import io.github.backstop.description.plan.DestinationPlan;
import io.github.backstop.description.plan.Placeholder;
import io.github.backstop.description.plan.PoolPlan;
import io.github.backstop.description.plan.PortPlan;
import io.github.backstop.migration.plan.ServerPlan;
import io.github.backstop.migration.write.Advice;
import io.github.backstop.migration.write.Counts;
import io.github.backstop.migration.write.ReportedVerdicts;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.json.JSONArray;
import org.json.JSONObject;

/** What the command prints: lines of text, or one JSON document at the end. */
final class Summary {
    private final PrintWriter out;
    private final PrintWriter err;
    private final boolean json;
    private final JSONArray servers = new JSONArray();

    Summary(PrintWriter out, PrintWriter err, boolean json) {
        this.out = out;
        this.err = err;
        this.json = json;
    }

    void converting(Path archive) {
        print(err, "BSTP0720I converting " + archive);
    }

    void movedAside(Path directory) {
        print(err, "BSTP0721I the files of an earlier run that differ from the new ones are now in " + directory);
    }

    void written(ServerPlan plan, Path directory) {
        servers.put(new JSONObject().put("server", plan.server().path()).put("directory", directory.toString())
                .put("ports", plan.ports().stream().map(PortPlan::name).toList())
                .put("connectionFactories", plan.pools().stream().map(PoolPlan::jndiName).toList())
                .put("destinations", plan.destinations().stream().map(DestinationPlan::jndiName).toList())
                .put("dataSources", plan.dataSources().stream().map(DataSourcePlan::jndiName).toList())
                .put("secrets", plan.placeholders().stream().map(Placeholder::variable).toList())
                .put("target", plan.namespace().toString())
                .put("verdicts", plan.verdicts().stream().map(Summary::verdict).toList())
                .put("suggestions", Advice.suggestions(plan)).put("outages", Advice.outages(plan))
                .put("clientChanges", Advice.clientChanges(plan))
                .put("edited", plan.edits().stream().flatMap(edits -> edits.files().keySet().stream())
                        .map(Path::toString).toList())
                .put("findings", plan.findings().stream().map(finding -> message(finding.kind().id(), finding.text())
                        .put("file", finding.source().file().toString()).put("line", finding.source().line()))
                        .toList()));
        if (!json) {
            print(out, "BSTP0522I server " + plan.server().path() + ": " + Counts.ports(plan)
                    + ", written to " + directory);
            plan.findings().forEach(finding -> print(out, finding.line()));
            Advice.lines(plan).forEach(line -> print(out, line));
            new ReportedVerdicts(plan).lines().forEach(line -> print(out, line)); // last, so that they stay in view
        }
    }

    void done() {
        if (json) {
            print(out, new JSONObject().put("servers", servers).toString());
        } else if (servers.isEmpty()) {
            print(out, "BSTP0521I cell: no server has a listener port, a message-driven bean or a messaging "
                    + "resource. Nothing is written");
        }
    }

    void failed(String id, String text) {
        print(err, id + " " + text);
        if (json) {
            print(out, new JSONObject().put("servers", servers).put("error", message(id, text)).toString());
        }
    }

    private static JSONObject verdict(Verdict verdict) {
        return new JSONObject().put("application", verdict.application()).put("server", verdict.server().toString())
                .put("runs", verdict.runs()).put("changes", verdict.changes().stream().map(change ->
                        new JSONObject().put("file", change.file().toString()).put("text", change.text())
                                .put("blocksStart", change.blocksStart())).toList())
                .put("result", verdict.result().name()).put("notChecked", verdict.notChecked());
    }

    private static JSONObject message(String id, String text) {
        return new JSONObject().put("id", id).put("text", text);
    }

    /** File names may hold control characters, which a terminal would act on. */
    private static void print(PrintWriter to, String line) {
        to.println(SafeText.line(line));
        to.flush();
    }
}
