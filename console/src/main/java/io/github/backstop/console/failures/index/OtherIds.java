// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.port.failure.IdSearch;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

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

    /** For queues without rows: returns the whole ids that a message may have now, if the text was once its id. */
    public Set<String> presentIds(String text) {
        Set<String> ids = new HashSet<>(laterIds(text.strip()));
        if (IdSearch.hasQualifier(text)) {
            ids.add(IdSearch.whole(text));
        }
        return ids;
    }

    private BitSet renamed(String id) {
        BitSet rows = new BitSet();
        laterIds(id).forEach(later -> rows.or(context.index().withId(later)));
        return rows;
    }

    private Set<String> laterIds(String id) {
        try {
            return context.journal().status().available() ? context.journal().laterIds(id) : Set.of();
        } catch (JournalUnavailableException down) {
            return Set.of(); // the journal reports its outage
        }
    }
}
