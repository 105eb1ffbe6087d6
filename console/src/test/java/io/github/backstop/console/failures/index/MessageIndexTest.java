// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.management.ScannedMessage;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MessageIndexTest {
    private static final IndexFilter ALL = new IndexFilter(any -> true, Optional.empty(), Optional.empty(),
            Optional.empty());

    @Test
    void itAgreesWithAMapWhileRowsComeChangeAndGoOnDisk(@TempDir Path directory) {
        Random random = new Random(20);
        Map<Integer, FailedMessage> expected = new TreeMap<>();
        IndexFile file = IndexFile.in(directory);
        try (MessageIndex index = new MessageIndex(file)) {
            for (int step = 0; step < 12_000; step++) {
                FailedMessage message = message("ID:" + random.nextInt(3000), random);
                int number = put(index, message);
                expected.put(number, message);
                if (random.nextInt(4) == 0) {
                    index.remove(number);
                    expected.remove(number);
                }
                if (step % 500 == 0) {
                    assertThat(index.totals().stream().mapToLong(Bucket.Totals::count).sum())
                            .isEqualTo(expected.size());
                }
            }

            assertThat(file.store().getCurrentVersion()).as("writes to the file").isPositive();
            assertThat(index.page(ALL, "", 3000).messages())
                    .isEqualTo(expected.values().stream().sorted(Comparator.comparing(FailedMessage::time)).toList());
        }
        assertThat(directory).isEmptyDirectory();
    }

    /** A page asks again and again while its search runs. A walk over all rows each time would be quadratic. */
    @Test
    void theFewHitsOfASearchAreListedWithoutReadingTheOtherRows(@TempDir Path directory) {
        Random random = new Random(21);
        IndexFile file = IndexFile.in(directory);
        try (MessageIndex index = new MessageIndex(file)) {
            BitSet hits = new BitSet();
            List<FailedMessage> wanted = new ArrayList<>();
            for (int i = 0; i < 6000; i++) {
                FailedMessage message = message("ID:" + i, random);
                int number = put(index, message);
                if (i % 400 == 0) {
                    hits.set(number);
                    wanted.add(message);
                }
            }
            index.remove(0);
            Instant from = Instant.ofEpochSecond(20);
            List<FailedMessage> expected = wanted.stream().skip(1)
                    .filter(one -> !one.time().isBefore(from) && !one.cause().exceptionClass().equals("Problem0"))
                    .sorted(Comparator.comparing(FailedMessage::time)).toList();
            IndexFilter filter = new IndexFilter(bucket -> !bucket.cause().exceptionClass().equals("Problem0"),
                    Optional.of(from), Optional.empty(), Optional.of(hits));
            file.store().commit();
            file.store().setCacheSize(8192); // also empties the cache
            long reads = file.store().getFileStore().getReadCount();

            MessageIndex.Slice first = index.page(filter, "", 3);
            MessageIndex.Slice rest = index.page(filter, first.next(), 100);

            assertThat(first.messages()).isEqualTo(expected.subList(0, 3));
            assertThat(rest.messages()).isNotEmpty().isEqualTo(expected.subList(3, expected.size()));
            assertThat(List.of(rest.offset(), rest.total())).containsExactly(3L, (long) expected.size());
            assertThat(index.page(filter, rest.previous(), 2).messages()).isEqualTo(expected.subList(1, 3));
            assertThat(file.store().getFileStore().getReadCount() - reads).as("reads of the file")
                    .isBetween(1L, 3L * hits.cardinality());
        }
    }

    private static FailedMessage message(String id, Random random) {
        return new FailedMessage(id, id, "", "QM1", "BOQ", false, "LP", "Q", "Q",
                Instant.ofEpochSecond(random.nextInt(100)), 1, "MQSTR",
                new Cause("Problem" + random.nextInt(5), "", 0, "", ""), "x".repeat(300), Instant.EPOCH,
                Optional.empty());
    }

    private static int put(MessageIndex index, FailedMessage message) {
        ScannedMessage scanned = new ScannedMessage(message.id(), message.id(), "", "", 0, 1, "MQSTR", "", null, "", "",
                "", true, 0, "", "", false, -1);
        return index.put("BOQ", scanned, message, List.of(), false, Instant.EPOCH);
    }
}
