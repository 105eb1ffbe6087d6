// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.port.failure.IdSearch;
import java.util.BitSet;

/** Finds rows by ids that are not their present, whole one: an earlier id, its end, or an outdated qualifier. */
public final class OtherIds {

    private final IndexContext context;

    OtherIds(IndexContext context) {
        this.context = context;
    }

    /** Returns the rows that the text may mean in one of these ways. */
    public BitSet find(String text) {
        String id = text.strip();
        if (id.isEmpty() || (IdSearch.hasQualifier(id) && !context.index().withId(id).isEmpty())) {
            return new BitSet();
        }
        BitSet rows = renamed(id);
        if (IdSearch.hasQualifier(id)) {
            rows.or(context.index().withId(IdSearch.whole(id)));
        } else if (IdSearch.ending(id).isPresent()) {
            rows.or(context.index().withIdEnding(id));
        }
        return rows;
    }

    /** Returns those that it finds by a spelling that can fit another message, and that no action may rest on. */
    public BitSet findDoubtful(String text) {
        return IdSearch.hasQualifier(text) || IdSearch.ending(text).isPresent() ? find(text) : new BitSet();
    }

    private BitSet renamed(String id) {
        BitSet rows = new BitSet();
        try {
            if (context.journal().status().available()) {
                context.journal().laterIds(id).forEach(later -> rows.or(context.index().withId(later)));
            }
        } catch (JournalUnavailableException down) {
            // The journal reports its outage.
        }
        return rows;
    }
}
