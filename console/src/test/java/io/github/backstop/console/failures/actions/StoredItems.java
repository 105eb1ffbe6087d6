// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.fleet.journal.Journal;
import java.util.List;

/** Reads a stored job's items as a resume would. */
public final class StoredItems {
    private StoredItems() {
    }

    /** Returns the way of each, such as {@code BOQ to OTHER}. */
    public static List<String> of(Journal journal, String job) {
        return journal.database().transaction(connection -> JobItems.range(connection, job, 0, Integer.MAX_VALUE))
                .stream().map(item -> item.source() + " to " + item.target()).toList();
    }
}
