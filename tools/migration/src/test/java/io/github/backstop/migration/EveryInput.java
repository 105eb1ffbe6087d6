// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.github.backstop.description.application.Namespace;
import io.github.backstop.migration.cell.Cell;
import io.github.backstop.migration.plan.Planner;
import io.github.backstop.migration.plan.ServerPlan;
import io.github.backstop.migration.write.AdapterJudge;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;

/** What must hold for each input that a test migrates: the adapter agrees, and the spelling of names is immaterial. */
final class EveryInput {
    private static final Pattern TAG = Pattern.compile(
            "(?s)<!--.*?-->|<(/?)([\\w.-]+)((?:[^>\"'/]++|\"[^\"]*+\"|'[^']*+')*+(/?)>)");

    private final CommandLine.ParseResult arguments;

    EveryInput(Object input, Object[] options) {
        arguments = new CommandLine(new MigrateCommand()).parseArgs(Stream.concat(Stream.of(input, "out"),
                Stream.of(options)).map(Object::toString).toArray(String[]::new));
    }

    /** @param files of the input, which are respelt for a moment */
    void check(List<Path> files, Path output) throws IOException {
        List<ServerPlan> plans = plans();
        for (ServerPlan plan : plans) {
            HandedOver.assertWhole(plan, plan.server().directoryIn(output));
        }
        plans.forEach(AdapterJudge::assertForeseen);
        List<UnaryOperator<String>> variants = switch (plans.get(0).origin().type()) {
            case LIBERTY -> List.of(EveryInput::withNestedElementsInCapitals);
            case WILDFLY -> List.of(EveryInput::withoutPrefixes);
            case CELL, ARCHIVE -> List.of();
        };
        for (UnaryOperator<String> variant : variants) {
            assertThat(result(respelt(files, variant))).isEqualTo(result(plans.get(0)));
        }
    }

    private List<ServerPlan> plans() {
        Cell cell = assertDoesNotThrow(() -> Cell.read(arguments.<Path>matchedPositionalValue(0, null),
                arguments.<List<Path>>matchedOptionValue("--ear", List.of())));
        Namespace target = arguments.matchedOptionValue("--target", cell.origin().namespace());
        return Planner.of(cell, target, arguments.hasMatchedOption("--profile"));
    }

    private ServerPlan respelt(List<Path> files, UnaryOperator<String> variant) throws IOException {
        Map<Path, String> originals = new HashMap<>();
        try {
            for (Path file : files) {
                if (file.toString().matches(".*\\.(xml|cli)") && Files.exists(file)) {
                    originals.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
                    Files.writeString(file, variant.apply(originals.get(file)), StandardCharsets.ISO_8859_1);
                }
            }
            return plans().get(0);
        } finally {
            for (Map.Entry<Path, String> file : originals.entrySet()) {
                Files.writeString(file.getKey(), file.getValue(), StandardCharsets.ISO_8859_1);
            }
        }
    }

    /** Liberty knows the children of its root by their exact names, and reads all below them like attributes. */
    private static String withNestedElementsInCapitals(String xml) {
        StringBuilder result = new StringBuilder();
        Matcher tag = TAG.matcher(xml);
        int depth = 0;
        while (tag.find()) {
            if (tag.group(2) != null) {
                depth -= tag.group(1).length();
                tag.appendReplacement(result, depth < 2 ? "$0" : "<$1" + tag.group(2).toUpperCase(Locale.ROOT) + "$3");
                depth += (tag.group(1) + tag.group(4)).isEmpty() ? 1 : 0;
            }
        }
        return tag.appendTail(result).toString();
    }

    private static String withoutPrefixes(String text) {
        return text.replaceAll("(jndi-name=[\"']?)java:(/|(?=jboss/))", "$1");
    }

    /** Findings and edited files quote the input, so they are compared without its spelling. */
    private static List<Object> result(ServerPlan plan) {
        List<Object> result = new ArrayList<>(List.of(plan.ports(), plan.pools(), plan.destinations(),
                plan.namespace(), plan.origin().liberty().features()));
        plan.verdicts().forEach(verdict -> result.add(verdict.result()));
        plan.applications().forEach(one -> one.modules().forEach(module -> result.add(module.references())));
        plan.findings().forEach(finding -> result.add(finding.line().toLowerCase(Locale.ROOT)));
        plan.edits().ifPresent(edits -> new TreeMap<>(edits.files()).values().forEach(bytes ->
                result.add(withoutPrefixes(new String(bytes, StandardCharsets.ISO_8859_1)).toLowerCase(Locale.ROOT))));
        return result;
    }
}
