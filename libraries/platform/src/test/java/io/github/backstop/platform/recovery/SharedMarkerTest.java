// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several copies of the adapter in one JVM have one file. */
class SharedMarkerTest {
    private enum Step { COMMIT, PREPARE, RESTART, REDEPLOY, RECOVER, GIVE_UP }

    private record Branch(int number) { }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theFileHasTheLineOfEachCopyThatNeedsItAndGoesWithTheLast(boolean afterCrash, @TempDir Path directory)
            throws IOException {
        Random random = new Random(1);
        for (int run = 0; run < 100; run++) {
            Server server = new Server(directory.resolve(run + ".active"), afterCrash);
            for (int step = 0; step < 8; step++) {
                server.take(Step.values()[random.nextInt(Step.values().length)], random.nextInt(2));
            }
            server.stop();
        }
    }

    private static final class Server {
        private final Properties jvm = new Properties();
        private final Path file;
        private final List<CrashMarker> copies = new ArrayList<>();
        private final List<String> history = new ArrayList<>();
        private final Set<String> inUse = new HashSet<>();
        private final Set<String> undecided = new HashSet<>();
        private boolean crashed;

        Server(Path file, boolean crashed) throws IOException {
            this.file = crashed ? Files.createFile(file) : file;
            this.crashed = crashed;
            copies.addAll(List.of(deploy(), deploy()));
        }

        private CrashMarker deploy() {
            return new CrashMarker(file, Files.exists(file), jvm);
        }

        void take(Step step, int index) throws IOException {
            history.add(step + " " + index);
            CrashMarker copy = copies.get(index);
            String line = "copy" + index;
            switch (step) {
                case COMMIT, PREPARE -> transact(copy, line, step == Step.COMMIT);
                case RESTART, REDEPLOY -> {
                    copy.deleteUnlessNeeded();
                    inUse.remove(line);
                    copies.set(index, step == Step.RESTART ? copy : deploy());
                }
                case RECOVER -> {
                    copy.recovered();
                    crashed = false;
                }
                case GIVE_UP -> {
                    if (crashed && undecided.isEmpty()) {
                        Files.delete(file);
                        inUse.clear();
                        crashed = false;
                    }
                }
            }
            assertThat(copies.get(index).awaitsRecovery()).as("a crash after %s", history).isEqualTo(crashed);
            assertThat(Stream.concat(inUse.stream(), undecided.stream())).as("%s", history)
                    .isSubsetOf(CrashMarker.lines(file));
        }

        private void transact(CrashMarker copy, String line, boolean commits) throws IOException {
            Branch branch = new Branch(history.size());
            copy.keepFor(branch);
            copy.write(line);
            (commits ? inUse : undecided).add(line);
            if (commits) {
                copy.settled(branch);
            }
        }

        void stop() throws IOException {
            for (CrashMarker copy : copies) {
                copy.deleteUnlessNeeded();
            }
            assertThat(Files.exists(file)).as("kept after %s", history).isEqualTo(crashed || !undecided.isEmpty());
        }
    }
}
