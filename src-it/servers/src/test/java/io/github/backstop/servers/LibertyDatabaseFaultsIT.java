// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.database.DatabaseProduct;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each database's faults, with the data source that the manual recommends on Liberty. */
@Tag("databases")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class LibertyDatabaseFaultsIT {

    @ParameterizedTest
    @EnumSource(names = {"POSTGRESQL", "MARIADB", "DERBY"})
    void eachGoodInputHasOneRowAndOneReply(DatabaseProduct database) throws Exception {
        ChaosIT.runDatabaseFaults("liberty", database);
    }
}
