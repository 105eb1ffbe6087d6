// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.ProductionPayara.Kind;
import org.junit.jupiter.api.Test;

class PayaraMicro7RecoveryIT extends PayaraRecoveryContract {

    @Test
    void nothingBeginsBeforeRecoveryHasEnded() throws Exception {
        aLongWaitWithARestartInItLosesAndRepeatsNothing(Kind.MICRO_7);
        traffic.killAtCommit(server);
        aRecoveryThatAnUpdateHasKilledShows();
        deletingTheMarkerLetsTheApplicationStart();
        nothingWaitsAfterAnOrderlyStop();
    }
}
