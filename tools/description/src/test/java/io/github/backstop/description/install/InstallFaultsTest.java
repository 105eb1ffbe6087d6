// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject.Id;
import io.github.backstop.description.server.ServerObject.Kind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Generated edits of the file, with a kill or a refusal at each step of their installation. */
@Tag("slow")
class InstallFaultsTest {
    @TempDir
    Path directory;

    /** A server with an administrator's own value, and a file with a few edits. */
    private final class Trial {
        final Team team;
        final Map<Id, Map<String, String>> before;
        final Set<String> mayStop = new TreeSet<>();

        Trial(long seed) throws Exception {
            Random random = new Random(seed);
            team = new Team(Files.createTempDirectory(directory, "trial"));
            team.install();
            team.portOnServer("orders").put("description", "typed by hand");
            before = team.server.state();
            for (int edit = 0; edit < 2; edit++) {
                edit(random, edit);
            }
        }

        private void edit(Random random, int edit) {
            String port = random.nextBoolean() || team.port("refunds") == null ? "orders" : "refunds";
            switch (random.nextInt(6)) {
                case 0 -> team.port(port).put("retryFor", "6" + edit);
                case 1 -> team.port(port).remove("retryFor");
                case 2 -> team.release(port, "build 2");
                case 3 -> {
                    port = "new" + edit;
                    team.addPort(port);
                }
                case 4 -> {
                    port = "refunds";
                    team.removePort(port);
                }
                default -> {
                    team.file.get(new Id(Kind.FACTORY, "jms/shop")).put("channel", "NEW");
                    mayStop.addAll(Set.of("orders", "refunds", "new0", "new1"));
                }
            }
            mayStop.add(port);
        }

        Map<Id, Map<String, String>> after() {
            Map<Id, Map<String, String>> after = new HashMap<>();
            team.file.forEach((id, properties) -> after.put(id, new TreeMap<>(properties)));
            after.get(new Id(Kind.PORT, "orders")).put("description", "typed by hand");
            return after;
        }

        /** Returns false if the installation has fewer steps. */
        boolean isKilledAt(int step, String... options) throws Exception {
            team.server.killAt = step;
            try {
                team.install(options);
                return false;
            } catch (FakeServer.Killed killed) {
                return true;
            } finally {
                team.server.killAt = -1;
            }
        }

        void assertRuns(Map<Id, Map<String, String>> expected) {
            assertThat(team.server.state()).isEqualTo(expected);
            Map<String, String> retryFor = new TreeMap<>();
            expected.keySet().stream().filter(id -> id.kind() == Kind.PORT)
                    .forEach(id -> retryFor.put(id.name(), expected.get(id).get("retryFor")));
            Map<String, String> inForce = new TreeMap<>();
            team.server.inForce.forEach((name, settings) -> inForce.put(name, settings.get("retryFor")));
            assertThat(inForce).isEqualTo(retryFor);
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("seeds", 6)).map(seed -> seed * 7919);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aKilledInstallationCanBeRepeated(long seed) throws Exception {
        boolean killed = true;
        for (int step = 0; killed; step++) {
            Trial trial = new Trial(seed);
            killed = trial.isKilledAt(step);
            if (!killed) {
                assertThat(trial.mayStop).containsAll(trial.team.server.interrupted);
            }
            trial.team.install();
            trial.assertRuns(trial.after());
            trial.team.install();
            assertThat(trial.team.output).contains("Nothing to change.");
            assertThat(trial.team.server.interrupted).isEmpty();
            trial.team.install("--previous");
            trial.assertRuns(trial.before);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aKilledInstallationCanBeTakenBack(long seed) throws Exception {
        boolean killed = true;
        for (int step = 1; killed; step++) { // the first only reads
            Trial trial = new Trial(seed);
            killed = trial.isKilledAt(step);
            killed |= trial.isKilledAt(step, "--previous");
            trial.team.install("--previous");
            trial.assertRuns(trial.before);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRefusedStepIsTakenBack(long seed) throws Exception {
        for (int step = 0; true; step++) {
            Trial trial = new Trial(seed);
            trial.team.server.refuseAt = step;
            try {
                trial.team.install();
                assertThat(step).as("refusals").isPositive();
                return;
            } catch (RefusedException refused) {
                assertThat(refused).hasMessageEndingWith("back at its earlier set-up.");
            }
            trial.assertRuns(trial.before);
            assertThat(trial.team.server.known).containsExactly("orders", "refunds");
            assertThat(trial.mayStop).containsAll(trial.team.server.interrupted);
            trial.team.install();
            trial.assertRuns(trial.after());
        }
    }

    @Test
    void aKillOnTheWayBackEndsAtTheEarlierSetUp() throws Exception {
        boolean killed = true;
        for (int step = 0; killed; step++) {
            Trial trial = new Trial(0);
            trial.team.release("orders", FakeServer.BROKEN);
            try {
                killed = trial.isKilledAt(step);
            } catch (RefusedException wentBack) {
                killed = false;
            }
            assertThatThrownBy(trial.team::install).hasMessageEndingWith("back at its earlier set-up.");
            trial.assertRuns(trial.before);
        }
    }

    @Test
    void aKilledFirstInstallationCanBeRepeated() throws Exception {
        boolean killed = true;
        for (int step = 0; killed; step++) {
            Team team = new Team(directory.resolve(String.valueOf(step)));
            team.secrets.put("MQ_PASSWORD", Team.SECRET);
            team.server.killAt = step;
            try {
                team.install();
                killed = false;
            } catch (FakeServer.Killed expected) {
                team.server.killAt = -1;
                team.install();
            }
            assertThat(team.server.state()).isEqualTo(team.file);
            assertThat(team.server.variables).isEqualTo(team.secrets);
            assertThat(team.server.inForce).containsOnlyKeys("orders", "refunds");
        }
    }
}
