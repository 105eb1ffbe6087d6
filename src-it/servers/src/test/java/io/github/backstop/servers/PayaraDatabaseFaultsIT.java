// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.testing.database.DatabaseProduct;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each database's faults, with the data source that the manual recommends on Payara. */
@Tag("databases")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class PayaraDatabaseFaultsIT {

    /** Derby is {@link ChaosIT}'s default. */
    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB"})
    void eachGoodInputHasOneRowAndOneReply(DatabaseProduct database) throws Exception {
        ChaosIT.runDatabaseFaults("payara", database);
    }

    /**
     * One fault would not do: Payara still has a failed commit in its log until later transactions have run. The power
     * loss is left out, because it waits for the wrapper's line in the log.
     */
    @Test
    void payaraLosesARowWithTheDriversOwnDataSource() {
        assertThatThrownBy(() -> ChaosIT.run("payara", "own-data-source", new ChaosPool(DatabaseProduct.MARIADB, false),
                ChaosPorts.TIMED, ChaosFault.named("DATABASE_RESTART,DATABASE_RESTART_AND_SERVER_KILL"), 1))
                .hasMessageContaining(": 0 rows, 1 replies");
    }
}
