// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@link ChaosIT} with another order of faults. */
@Tag("chaos")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class WildFlyChaosIT {

    @Test
    void eachInputIsBookedAndAnsweredOnceOrMovedOnce() throws Exception {
        ChaosIT.run("wildfly", ChaosPorts.TIMED, 4421);
    }
}
