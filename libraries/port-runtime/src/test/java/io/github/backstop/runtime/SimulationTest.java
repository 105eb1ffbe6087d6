// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.QuietPortLog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a {@link Simulation} for each seed. {@code -Dsimulation.first=N -Dsimulation.seeds=1} repeats one, and a larger
 * number of seeds searches further. {@code -Dsimulation.trace=true} prints a line for each seed, which a change
 * that only restructures must leave as it is.
 */
@ExtendWith(QuietPortLog.class)
@Tag("slow")
class SimulationTest {

    private static final long QUICK_SEEDS = 20;

    @Test
    void afterAnyFaultsThePortCatchesUpAndOnlyPoisonIsMoved(@TempDir Path directory) {
        run(Long.getLong("simulation.first", 0), Long.getLong("simulation.seeds", QUICK_SEEDS), directory);
    }

    @Test
    @Tag("adapter")
    void soItDoesForFurtherSeeds(@TempDir Path directory) {
        run(QUICK_SEEDS, 130, directory);
    }

    /** In this history, parsing fails for only four messages, and three of them reach the threshold. */
    @Test
    void anOutageMayEndBeforeCountsCanShowIt(@TempDir Path directory) {
        run(371, 1, directory);
    }

    /** In this history, two messages are suspected of a crash, and a wrapped adapter offers both. */
    @Test
    void aSuspectThatMustWaitItsTurnIsNotOfferedAgainAtOnce(@TempDir Path directory) {
        run(149, 1, directory);
    }

    private static void run(long first, long seeds, Path directory) {
        List<String> failures = new ArrayList<>();
        for (long seed = first; seed < first + seeds; seed++) {
            Simulation simulation = new Simulation(seed, directory);
            try {
                simulation.run();
            } catch (AssertionError | RuntimeException e) {
                failures.add("seed " + seed + ": " + simulation + "\n" + e);
            }
            if (Boolean.getBoolean("simulation.trace")) {
                System.out.println("trace " + seed + " " + simulation.trace());
            }
        }
        assertThat(failures).isEmpty();
    }
}
