// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.database.DatabaseProduct;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The short form of {@link ChaosIT}, with the restarts of the server that the gate leaves out. */
@Tag("chaos")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class PayaraChaosIT {

    @Test
    void eachInputIsBookedAndAnsweredOnceOrMovedOnce() throws Exception {
        ChaosIT.run("payara", "payara-restarts", ChaosPool.of(DatabaseProduct.DERBY), ChaosPorts.TIMED,
                ChaosFault.endingAtDatabase(ChaosFault.plan("payara", ChaosPorts.TIMED, 24, 1)), 1);
    }
}
