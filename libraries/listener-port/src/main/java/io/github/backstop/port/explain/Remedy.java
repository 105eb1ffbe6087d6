// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.explain;

import io.github.backstop.common.log.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One way to mend a problem.
 *
 * @param line  all of it, for a log, a notification or a stop's reason
 * @param steps the same, with each command apart
 */
public record Remedy(String line, List<Step> steps) {

    /**
     * @param text    what to do, or the words that lead to the command; may be empty
     * @param command to be copied as it is; may be empty
     */
    public record Step(String text, String command) { }

    public Remedy {
        steps = List.copyOf(steps);
    }

    public static Remedy of(String text) {
        return of(text, "");
    }

    public static Remedy of(String text, String command) {
        return new Remedy((text + " " + command).strip(), List.of(new Step(text, command)));
    }

    public static Remedy run(String... commands) {
        return new Remedy(String.join("; ", commands), Stream.of(commands).map(one -> new Step("", one)).toList());
    }

    /** @param joint what stands between the two in one line */
    public Remedy and(String joint, Remedy next) {
        return new Remedy(line + joint + next.line, Stream.concat(steps.stream(), next.steps.stream()).toList());
    }

    public Remedy and(String joint, String text) {
        return and(joint, of(text));
    }

    /** Adds a further sentence or command. Words with no command between them stay one step. */
    public Remedy then(Remedy next) {
        List<Step> all = new ArrayList<>(steps);
        for (Step step : next.steps) {
            Step last = all.get(all.size() - 1);
            if (last.command().isEmpty()) {
                all.set(all.size() - 1, new Step(Sentences.join(last.text(), step.text()), step.command()));
            } else {
                all.add(step);
            }
        }
        boolean forOneShell = !steps.get(steps.size() - 1).command().isEmpty() && next.steps.get(0).text().isEmpty();
        return new Remedy(forOneShell ? line + "; " + next.line : Sentences.join(line, next.line), all);
    }

    /** Keeps the line, which mentions a command in passing, and gives that command a step of its own. */
    public Remedy withStep(String text, String command) {
        return new Remedy(line, List.of(new Step(text, command)));
    }

    public List<String> commands() {
        return steps.stream().map(Step::command).filter(command -> !command.isEmpty()).toList();
    }

    /** Returns alternatives in one line. */
    public static String either(List<Remedy> remedies) {
        return remedies.stream().map(Remedy::line).collect(Collectors.joining(". Or "));
    }

    /** Returns steps for a terminal, where a command has a line of its own. */
    public static List<String> lines(String label, List<Step> steps) {
        String indent = label.substring(0, label.length() - label.stripLeading().length());
        List<String> lines = new ArrayList<>();
        for (Step step : steps) {
            if (lines.isEmpty()) {
                lines.add((label + " " + step.text()).stripTrailing());
            } else if (!step.text().isEmpty()) {
                lines.add(indent + step.text());
            }
            if (!step.command().isEmpty()) {
                lines.add(indent + "  " + step.command());
            }
        }
        return lines;
    }

    /** The adapter and the console share no class, so it crosses JMX as strings. */
    public List<String> toRow() {
        return Stream.concat(Stream.of(line), steps.stream().flatMap(step -> Stream.of(step.text(), step.command())))
                .toList();
    }

    public static Remedy ofRow(List<String> row) {
        List<Step> steps = new ArrayList<>();
        for (int i = 1; i < row.size(); i += 2) {
            steps.add(new Step(row.get(i), row.get(i + 1)));
        }
        return new Remedy(row.get(0), steps);
    }
}
