// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command;

import io.github.backstop.cli.ExitCode;
import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.explain.Warning;
import io.github.backstop.port.management.PoisonExplanation;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.json.JSONObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Predicts what a port does with a poison message, with the decision code that the port itself uses. */
@Command(name = "explain", mixinStandardHelpOptions = true, description = {
    "Predict what happens to a message that always fails.",
    "Connects to nothing. Example: backstop explain maximumRetries=5 BOTHRESH=3 BOQNAME=ORDERS.BOQ"})
final class ExplainCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "NAME=VALUE", description = "A listener port property, or a queue or message attribute. "
            + "The output lists the attributes that were left at their defaults.")
    private List<String> settings = new ArrayList<>();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        PoisonExplanation explanation;
        try {
            explanation = PoisonExplanation.of(values());
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), invalid.getMessage(), invalid);
        }
        PrintWriter out = spec.commandLine().getOut();
        if (json) {
            out.println(new JSONObject(explanation));
        } else {
            out.printf("%s%n%n", explanation.getOutcome());
            for (int step = 0; step < explanation.getSteps().size(); step++) {
                out.println((step + 1) + ". " + explanation.getSteps().get(step));
            }
            explanation.getFindings().forEach(warning -> print(warning, out));
            out.printf("%nAssumed: %s%n", String.join(" ", explanation.getAssumed()));
        }
        return ExitCode.DONE.number();
    }

    private static void print(Warning warning, PrintWriter out) {
        out.printf("%nWarning %s: %s%n  %s%n", warning.kind(), warning.kind().problem(), warning.text());
        String label = "  Fix:";
        for (Remedy remedy : warning.remedies()) {
            Remedy.lines(label, remedy.steps()).forEach(out::println);
            label = "  Or:";
        }
    }

    private Map<String, String> values() {
        Map<String, String> values = new LinkedHashMap<>();
        for (String setting : settings) {
            String[] pair = setting.split("=", 2);
            if (pair.length != 2 || values.put(pair[0], pair[1]) != null) {
                throw new IllegalArgumentException("'" + setting + "': give each setting once, as NAME=VALUE");
            }
        }
        return values;
    }
}
