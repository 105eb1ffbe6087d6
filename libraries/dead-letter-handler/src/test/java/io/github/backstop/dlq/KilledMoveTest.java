// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.testing.network.Relay;
import java.io.EOFException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the process of {@code dlq move} ten times in the middle of a batch, and every third time the queue manager's
 * first. The system property backstop.dlq.seed repeats a run.
 */
@ClientTest
@Tag("adapter")
class KilledMoveTest {
    private static final int MESSAGES = 1200;
    private static final int KILLS = 10;
    private static final int SEGMENT_TYPE = 17;
    private static final byte MQPUT = (byte) 0x86;

    @TempDir
    private Path directory;
    private final long seed = Long.getLong("backstop.dlq.seed", System.nanoTime());
    private final Random random = new Random(seed);

    /** Passes on so many puts, and then nothing more. */
    private static final class Trap extends Relay {
        final CompletableFuture<Void> sprung = new CompletableFuture<>();
        final CompletableFuture<Void> released = new CompletableFuture<>();
        private final AtomicInteger left;

        Trap(int target, int puts) {
            super(target);
            left = new AtomicInteger(puts);
        }

        @Override
        protected Hook hook() {
            return pipe -> {
                byte[] bytes = pipe.isFromClient() ? pipe.readSegment() : pipe.read();
                if (pipe.isFromClient() && bytes[SEGMENT_TYPE] == MQPUT && left.getAndDecrement() == 0) {
                    sprung.complete(null);
                    released.join();
                    throw new EOFException();
                }
                pipe.write(bytes);
            };
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void nothingIsLostDoubledOrReordered() throws Exception {
        Path script = Files.writeString(directory.resolve("objects.mqsc"), "DEFINE QLOCAL(FROM)\nDEFINE QLOCAL(TO)\n");
        List<Integer> all = IntStream.range(0, MESSAGES).boxed().toList();
        try (QueueManagerProcess queueManager = new QueueManagerProcess(directory, script)) {
            MQQueueManager connection = Site.connect(queueManager.port());
            Dead.putAll(connection, "FROM", all.stream().map(number -> Dead.to("TO").text("#" + number)).toList());
            connection.disconnect();
            for (int kill = 1; kill <= KILLS; kill++) {
                killInABatch(queueManager, kill % 3 == 0);
                await().ignoreExceptions().untilAsserted(() ->
                        assertThat(numbers(queueManager.port(), "TO", "FROM")).as("seed %d", seed).isEqualTo(all));
            }
            assertThat(move(queueManager.port()).waitFor()).as("seed %d", seed).isZero();
            assertThat(numbers(queueManager.port(), "TO")).as("seed %d", seed).isEqualTo(all);
            assertThat(numbers(queueManager.port(), "FROM")).isEmpty();
        }
    }

    /** Among its first 50, a run moves those alone that the last kill has backed out. Then it moves 50 together. */
    private void killInABatch(QueueManagerProcess queueManager, boolean both) throws Exception {
        int committed = random.nextBoolean() ? 50 : 100;
        int inFlight = 2 + random.nextInt(46);
        int before = depth(queueManager.port());
        try (Trap trap = new Trap(queueManager.port(), committed + inFlight)) {
            Process process = move(trap.port());
            try {
                trap.sprung.get(2, TimeUnit.MINUTES);
                assertThat(depth(queueManager.port())).as("with uncommitted puts, seed %d", seed)
                        .isEqualTo(before + committed + inFlight);
                if (both) {
                    queueManager.kill();
                }
            } finally {
                process.destroyForcibly().waitFor();
                trap.released.complete(null);
            }
        }
        if (both) {
            queueManager.start();
        }
        await().until(() -> depth(queueManager.port()) == before + committed);
    }

    private Process move(int port) throws Exception {
        return JavaProcess.of(DlqProgram.class, "move", "--batch", "--address", "127.0.0.1(" + port + ")", "FROM",
                "TO").redirectErrorStream(true).redirectOutput(directory.resolve("out").toFile()).start();
    }

    private static int depth(int port) throws MQException {
        MQQueueManager connection = Site.connect(port);
        try {
            MQQueue queue = connection.accessQueue("TO", CMQC.MQOO_INQUIRE);
            return queue.getCurrentDepth();
        } finally {
            connection.disconnect();
        }
    }

    private static List<Integer> numbers(int port, String... queues) throws MQException {
        List<Integer> numbers = new ArrayList<>();
        MQQueueManager connection = Site.connect(port);
        try {
            for (String name : queues) {
                try (DeadLetterQueue queue = DeadLetterQueue.browse(connection, name)) {
                    for (Optional<Letter> next = queue.next(0); next.isPresent(); next = queue.next(0)) {
                        String text = new String(next.get().data(), StandardCharsets.ISO_8859_1);
                        numbers.add(Integer.valueOf(text.substring(text.lastIndexOf('#') + 1)));
                    }
                }
            }
        } finally {
            connection.disconnect();
        }
        return numbers;
    }
}
