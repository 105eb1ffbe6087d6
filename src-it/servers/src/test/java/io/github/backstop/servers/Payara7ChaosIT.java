// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@link ChaosIT} with another order of faults. */
@Tag("chaos")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class Payara7ChaosIT {

    @Test
    void eachInputIsBookedAndAnsweredOnceOrMovedOnce() throws Exception {
        ChaosIT.run("payara7", ChaosPorts.COUNTED, 7368);
    }

    /** The crash comes early, because a new transaction would spoil the log record that has its own number. */
    @Test
    void nothingIsLostWhilePayarasRecoveryWaitsForASecondDatabase() throws Exception {
        ChaosIT.run("payara7", "recovery-wait", ChaosPorts.COUNTED, ChaosFault.named("LONG_RECOVERY_WAIT,CUT"), 1);
    }
}
