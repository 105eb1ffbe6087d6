// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The long form of {@link MessageCorpusTest} on PostgreSQL, which also stores the searches and the plans. */
class SharedMessageCorpusTest extends FleetIncident {
    @ParameterizedTest
    @ValueSource(longs = {5, 6})
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // it computes for minutes beside three servers
    void theLongForm(long seed) throws Exception {
        // A stored search expires by the database's clock, which a test cannot advance.
        new CorpusOperator(this, seed, 160, messages::forgetCauses).run(6);
    }
}
