// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.file;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** A description or its secrets cannot be used. The message has a line for each problem, and shows no secret. */
public final class InvalidDescriptionException extends IOException {
    private static final long serialVersionUID = 1L;
    private static final int MOST_SHOWN = 50;

    public InvalidDescriptionException(List<Problem> problems) {
        super(text(problems.stream().distinct().sorted(Comparator.comparingInt(Problem::line)).toList()));
    }

    public InvalidDescriptionException(Problem problem) {
        this(List.of(problem));
    }

    private static String text(List<Problem> problems) {
        String shown = problems.stream().limit(MOST_SHOWN).map(Problem::toString).collect(Collectors.joining("\n"));
        return problems.size() > MOST_SHOWN ? shown + "\nand " + (problems.size() - MOST_SHOWN) + " more" : shown;
    }
}
