// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq.rules;

import io.github.backstop.formats.text.InvisibleCharacters;
import java.util.List;
import java.util.stream.Collectors;

/** A rules table that is refused as a whole: nothing is done by a part of one. */
public final class InvalidRulesException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient List<Problem> problems;

    private InvalidRulesException(List<Problem> problems) {
        super(problems.stream().map(Problem::toString).collect(Collectors.joining("\n")));
        this.problems = List.copyOf(problems);
    }

    static InvalidRulesException of(String table, List<Problem> problems) {
        InvisibleCharacters invisible = new InvisibleCharacters(table);
        return new InvalidRulesException(problems.stream().map(problem -> new Problem(problem.line(), problem.word(),
                problem.text() + invisible.noteOnLine(problem.line()))).toList());
    }

    /** At most one for each entry of the table, in its order. */
    public List<Problem> problems() {
        return problems;
    }
}
