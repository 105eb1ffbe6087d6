// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.ProductionPayara.Kind;
import org.junit.jupiter.api.Test;

class PayaraServerRecoveryIT extends PayaraRecoveryContract {

    @Test
    void nothingBeginsBeforeRecoveryHasEnded() throws Exception {
        aLongWaitWithARestartInItLosesAndRepeatsNothing(Kind.SERVER);
        traffic.killAtCommit(server);
        deletingTheMarkerLetsTheApplicationStart();
        nothingWaitsAfterAnOrderlyStop();
    }
}
