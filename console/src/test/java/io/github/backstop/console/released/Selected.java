// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The messages that an answer names, and its counts of messages. A script may resend or delete what a condition
 * selects, so a condition must become neither wider nor narrower.
 *
 * @param ids in the short form of steps.txt
 */
record Selected(SortedSet<String> ids, List<String> counts) {

    private static final Set<String> SELECTING = Set.of("messages", "dead-letters", "queue-work", "redrive-all",
            "failure-groups", "failed-messages", "export-failed", "resend-failed", "move-failed", "delete-failed");
    private static final Pattern ID = Pattern.compile("(?<!\\p{XDigit})(?!00)(\\d\\d)0{46}(?!\\p{XDigit})");
    /** Of a job in JSON and as text, of a group, and of a redrive's dry run. */
    private static final Pattern COUNT = Pattern.compile(
            "(?<=\"total\":)\\d+(?=,\"done\")|(?<=^total: )\\d+|(?<=\"count\":)\\d+|\\d+(?= of \\d+ messages would)",
            Pattern.MULTILINE);

    /** Returns how the selection of a step has changed; nothing for a step that selects no messages. */
    static List<String> changed(String line, String recorded, String current) {
        if (!SELECTING.contains(line.split(" ", 2)[0])) {
            return List.of();
        }
        Selected then = of(recorded);
        Selected now = of(current);
        boolean same = now.ids.equals(then.ids) && (then.counts.isEmpty() || now.counts.equals(then.counts));
        return same ? List.of() : List.of("selected " + then + ", and now " + now);
    }

    private static Selected of(String text) {
        return new Selected(
                ID.matcher(text).results().map(id -> "#" + id.group(1)).collect(Collectors.toCollection(TreeSet::new)),
                COUNT.matcher(text).results().map(count -> count.group()).toList());
    }

    @Override
    public String toString() {
        return ids + (counts.isEmpty() ? "" : " counting " + counts);
    }
}
