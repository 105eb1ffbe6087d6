// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("chaos")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class EndedBranchesChaosIT {

    /** Without the server's kills: a branch that a crash leaves unprepared needs an operator then. */
    @Test
    void connectionFaultsLockNothingIfTheQueueManagerKeepsEndedBranches() throws Exception {
        long seed = 1;
        List<ChaosFault> plan = ChaosFault.plan("payara", ChaosPorts.COUNTED, 0, seed).stream()
                .filter(ChaosFault::breaksConnection).toList();
        ChaosIT.run("payara", "ended-branches", ChaosPorts.COUNTED, plan, seed, "--variant", "KEEP_ENDED_BRANCHES");
    }
}
