// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import io.github.backstop.common.log.Sentences;
import io.github.backstop.port.explain.Remedy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What keeps a port from its work, and what helps. Both are Backstop's own clauses, which quote no exception.
 *
 * @param fix  has an empty line if no remedy is known
 * @param code of the remedy that it was made with, whatever {@link #then} adds. Stored alerts have it, and are sent
 *             again when it changes. So that remedy must keep its wording, and have no count, time or address.
 */
public record Fault(String problem, Remedy fix, String code) {

    public static final Fault NONE = new Fault("", "");

    public Fault(String problem, String remedy) {
        this(problem, Remedy.of(remedy));
    }

    public Fault(String problem, Remedy remedy) {
        this(problem, remedy, codeOf(remedy.line()));
    }

    private static String codeOf(String remedy) {
        return remedy.isEmpty() ? "" : Integer.toHexString(remedy.hashCode());
    }

    public Fault then(String remedy) {
        return then(Remedy.of(remedy));
    }

    public Fault then(Remedy remedy) {
        return new Fault(problem, fix.then(remedy), code);
    }

    /** Returns the same remedy for a problem in other words. */
    public Fault saying(String otherProblem) {
        return new Fault(otherProblem, fix, code);
    }

    public String remedy() {
        return fix.line();
    }

    public boolean isKnown() {
        return !problem.isEmpty();
    }

    public String text() {
        return Sentences.join(problem, remedy());
    }

    /** Returns what {@link #read} takes; nothing for {@link #NONE}. */
    public Map<String, String> fields(String problemName, String name) {
        Map<String, String> fields = fields(name);
        fields.putAll(Map.of(problemName, problem, name, remedy()));
        return equals(NONE) ? Map.of() : fields;
    }

    /** Returns its code and steps, under names that begin with that of the remedy's line. */
    Map<String, String> fields(String name) {
        Map<String, String> fields = new HashMap<>(Map.of(name + "Code", code));
        List<Remedy.Step> steps = fix.commands().isEmpty() ? List.of() : fix.steps();
        for (int i = 0; i < steps.size(); i++) {
            fields.put(name + "Text" + i, steps.get(i).text());
            fields.put(name + "Command" + i, steps.get(i).command());
        }
        return fields;
    }

    public static Fault read(Map<String, String> fields, String problemName, String name) {
        String line = fields.getOrDefault(name, "");
        List<Remedy.Step> steps = new ArrayList<>();
        for (int i = 0; fields.containsKey(name + "Text" + i) || fields.containsKey(name + "Command" + i); i++) {
            steps.add(new Remedy.Step(fields.getOrDefault(name + "Text" + i, ""),
                    fields.getOrDefault(name + "Command" + i, "")));
        }
        // A row that 0.14.0 has stored has no code, and only a semicolon marks the end of its first remedy.
        String code = fields.containsKey(name + "Code") ? fields.get(name + "Code") : codeOf(line.split(";", 2)[0]);
        return new Fault(fields.getOrDefault(problemName, ""),
                steps.isEmpty() ? Remedy.of(line) : new Remedy(line, steps), code);
    }
}
