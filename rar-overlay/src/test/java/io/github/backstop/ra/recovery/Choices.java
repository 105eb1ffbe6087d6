// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import java.util.ArrayList;
import java.util.List;

/** Visits every path through a deterministic program, by running it again with its last open choice changed. */
final class Choices {
    private record Choice(int taken, int options) { }

    private final List<Choice> path = new ArrayList<>();
    private int position;

    int among(int options) {
        if (isNew()) {
            path.add(new Choice(0, options));
        }
        Choice choice = path.get(position++);
        if (choice.options() != options) {
            throw new IllegalStateException("the program is not deterministic");
        }
        return choice.taken();
    }

    boolean maybe() {
        return among(2) == 1;
    }

    /** Returns whether no earlier run has come this way. */
    boolean isNew() {
        return position == path.size();
    }

    /** Returns false when all paths have been taken. */
    boolean next() {
        if (!isNew()) {
            throw new IllegalStateException("the program is not deterministic");
        }
        position = 0;
        while (!path.isEmpty()) {
            Choice last = path.remove(path.size() - 1);
            if (last.taken() + 1 < last.options()) {
                path.add(new Choice(last.taken() + 1, last.options()));
                return true;
            }
        }
        return false;
    }
}
