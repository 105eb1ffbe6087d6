// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.failures.FailedMessage;
import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.management.ScannedMessage;
import java.nio.file.Path;
import java.time.Instant;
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
                String id = "ID:" + random.nextInt(3000);
                FailedMessage message = new FailedMessage(id, id, "", "QM1", "BOQ", false, "LP", "Q", "Q",
                        Instant.ofEpochSecond(random.nextInt(100)), 1, "MQSTR",
                        new Cause("Problem" + random.nextInt(5), "", 0, "", ""), "x".repeat(300), Instant.EPOCH,
                        Optional.empty());
                ScannedMessage scanned = new ScannedMessage(id, id, "", "", 0, 1, "MQSTR", "", null, "", "", "", true,
                0, "", "", false, -1);
                int number = index.put("BOQ", scanned, message, List.of(), false, Instant.EPOCH);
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
}
