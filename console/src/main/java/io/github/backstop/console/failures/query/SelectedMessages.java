// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.query;

import io.github.backstop.common.log.Counted;
import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.console.failures.Preview;
import io.github.backstop.console.failures.Selection;
import io.github.backstop.console.failures.index.IndexedMessage;
import io.github.backstop.console.failures.index.MessageIndex;
import io.github.backstop.fleet.ports.PortRefusedException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A fixed set of rows. A message that comes back after a resend gets a new row, so it is never in the set again.
 *
 * @param leftOut as in {@link Preview}
 */
public record SelectedMessages(MessageIndex index, BitSet numbers, Instant asOf, String leftOut) {

    private static final int PREVIEWED = 5;

    /** Returns the rows that still exist, in the order in which they were found on their queues. */
    public Stream<IndexedMessage> rows() {
        return numbers.stream().mapToObj(index::get).flatMap(Optional::stream);
    }

    /** Keeps the {@code most} that a list shows first; 0 keeps all. */
    private SelectedMessages limit(int most) {
        return most == 0 ? this : new SelectedMessages(index, index.first(numbers, most), asOf, leftOut);
    }

    /** A port's list also shows the messages that only may be its own. They can be another application's. */
    public SelectedMessages withoutUnknownOrigins() {
        BitSet known = new BitSet();
        Set<String> queues = new TreeSet<>();
        int unknown = 0;
        for (Iterator<IndexedMessage> rows = rows().iterator(); rows.hasNext();) {
            IndexedMessage row = rows.next();
            if (!row.isKnownToBeOfAPort()) {
                unknown++;
                queues.add(row.message().queue());
            } else {
                known.set(row.number());
            }
        }
        if (unknown == 0) {
            return this;
        }
        return new SelectedMessages(index, known, asOf, ("Left alone: " + Counted.messages(unknown)
                + " of unknown origin on " + String.join(", ", queues) + ", which may be another application's. "
                + "Select such messages by id or by queue, not by port. " + leftOut).strip());
    }

    /**
     * Keeps the {@code most} that a list shows first, or all for 0. Refuses unless the selection's confirmation, if it
     * has one, is for those or for all.
     */
    public SelectedMessages confirmed(Selection selection, int most) {
        SelectedMessages limited = limit(most);
        String given = selection.confirmation();
        if (given.isEmpty() || given.equals(limited.code()) || given.equals(code())) {
            return limited;
        }
        if (selection instanceof Selection.Matching && given.matches("[1-9]\\d*")) {
            throw new PortRefusedException("Nothing was done. A count does not confirm a selection by conditions, "
                    + "because other messages can have the same count. Confirm with the code that a dry run gives.");
        }
        if (selection instanceof Selection.Ids && given.equals(String.valueOf(limited.count()))) {
            return limited;
        }
        throw new PortRefusedException("Nothing was done. The selection differs from the one that was confirmed, and "
                + "now has " + Counted.messages(limited.count()) + ". Repeat the dry run, or reload the page.");
    }

    /** The count, and a checksum of the names, which are the same on every server. */
    private String code() {
        return numbers.isEmpty() ? "0"
                : count() + "-" + HexFormat.of().toHexDigits((int) rows().mapToLong(SharedPlans::hash).sum());
    }

    public Preview preview() {
        Set<String> ports = new TreeSet<>();
        Set<String> queues = new TreeSet<>();
        rows().map(IndexedMessage::message).forEach(message -> {
            ports.add(message.port());
            queues.add(message.queue());
        });
        List<FailedMessage> first = limit(PREVIEWED).rows().map(IndexedMessage::message)
                .sorted(Comparator.comparing(FailedMessage::time)).toList();
        return new Preview(count(), code(), List.copyOf(ports), List.copyOf(queues), first, asOf, leftOut);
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
        return numbers.cardinality();
    }
}
