// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.failures;

import static io.github.backstop.bench.failures.ConsoleProbe.until;

import io.github.backstop.qmgr.QueuedMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Kills the console of a move job in the middle of a batch, and has a new one resume the job. */
record KilledMove(BulkSite site) {
    private static final int MESSAGES_PER_KILL = 150;
    /** A batch then lasts a second, which leaves time for the kill. */
    private static final int LATENCY_MILLIS = 20;
    private static final int UNCOMMITTED = 10;

    void run(int kills) throws IOException {
        int count = kills * MESSAGES_PER_KILL;
        List<Integer> all = IntStream.rangeClosed(1, count).boxed().toList();
        site.fill("BOQ", count, 100);
        site.latency(LATENCY_MILLIS);
        for (int kill = 1; kill <= kills; kill++) {
            int least = committed() + (kill % 2 == 0 ? 50 : 1);
            site.run(BulkStep.GO_ON, count);
            until(() -> committed() >= least && uncommitted() >= UNCOMMITTED && uncommitted() < 2 * UNCOMMITTED);
            int committed = committed();
            site.killAndRestart();
            until(() -> site.queue("OTHER").isSettledAt(committed) && site.queue("BOQ").isSettledAt(count - committed));
            require(all, "OTHER", "BOQ");
        }
        site.latency(0);
        site.run(BulkStep.GO_ON, count);
        site.run(BulkStep.AWAIT, count);
        require(all, "OTHER");
        require(List.of(), "BOQ");
    }

    private int committed() {
        return (int) site.queue("OTHER").browse().stream().filter(QueuedMessage::available).count();
    }

    private int uncommitted() {
        return (int) site.queue("OTHER").browse().stream().filter(message -> !message.available()).count();
    }

    private void require(List<Integer> expected, String... queues) {
        List<Integer> found = Stream.of(queues).flatMap(queue -> site.queue(queue).browse().stream())
                .map(message -> new String(message.data(), StandardCharsets.ISO_8859_1).replaceAll("\\D", ""))
                .map(Integer::valueOf).toList();
        if (!found.equals(expected)) {
            throw new IllegalStateException("Messages were lost, doubled or reordered: " + found);
        }
    }
}
