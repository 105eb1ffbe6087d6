// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One queue's rows by priority. A new message goes behind the last one of its priority, or of a higher one. */
final class PriorityRows {
    private final Map<Integer, BitSet> rows = new TreeMap<>(Comparator.reverseOrder());
    /** A message that was committed late has the highest row number without being the last on the queue. */
    private final Map<Integer, Integer> lastRead = new HashMap<>();

    void add(int priority, int row) {
        rows.computeIfAbsent(priority, any -> new BitSet()).set(row);
        lastRead.put(priority, row);
    }

    /** Returns the highest first, as on the queue. */
    List<Integer> priorities() {
        return List.copyOf(rows.keySet());
    }

    /** Returns the candidate of this priority that is likely to be the last on the queue; -1 if there is none. */
    int last(int priority, BitSet candidates) {
        int last = lastRead.get(priority);
        if (candidates.get(last)) {
            return last;
        }
        BitSet own = (BitSet) rows.get(priority).clone();
        own.and(candidates);
        return own.length() - 1;
    }
}
