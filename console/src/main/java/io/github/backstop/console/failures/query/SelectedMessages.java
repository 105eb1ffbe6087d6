// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.console.failures.index.IndexedMessage;
import io.github.backstop.console.failures.index.MessageIndex;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A fixed set of rows. A message that comes back after a resend gets a new row, so it is never in the set again.
 *
 * @param missing how many of the requested ids are on no queue
 * @param leftOut what the search could not read; usually empty
 */
public record SelectedMessages(MessageIndex index, BitSet numbers, int missing, Instant asOf, String leftOut) {
    /** Returns the rows that still exist, in the order in which they were found on their queues. */
    public Stream<IndexedMessage> rows() {
        return numbers.stream().mapToObj(index::get).flatMap(Optional::stream);
    }

    /** Keeps the {@code most} that a list shows first; 0 keeps all. */
    public SelectedMessages limit(int most) {
        return most == 0 ? this : new SelectedMessages(index, index.first(numbers, most), missing, asOf, leftOut);
    }

    /** Returns those of the wanted rows that have the id, put time and content of an earlier one. */
    public BitSet furtherCopies(Predicate<IndexedMessage> wanted) {
        Set<UUID> seen = new HashSet<>();
        BitSet further = new BitSet();
        rows().filter(wanted).forEachOrdered(row -> further.set(row.number(), !seen.add(UUID.nameUUIDFromBytes(
                (row.message().messageId() + row.fingerprint()).getBytes(StandardCharsets.UTF_8)))));
        return further;
    }

    public int count() {
        return numbers.cardinality() + missing;
    }
}
