// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lists, exports and jobs touch exactly the messages that were meant. The journal is on H2. */
class MessageCorpusTest extends Incident {
    @Test
    @Tag("console")
    void aSample() throws Exception {
        operate(1, 36, 1);
    }

    @ParameterizedTest
    @ValueSource(longs = {2, 3, 4})
    @Tag("console")
    @Timeout(value = 20, unit = TimeUnit.MINUTES) // it computes for minutes beside three servers
    void theLongForm(long seed) throws Exception {
        operate(seed, 160, 6);
    }

    private void operate(long seed, int orders, int rounds) throws Exception {
        new CorpusOperator(this, seed, orders, () -> advance(Duration.ofSeconds(16))).run(rounds);
    }
}
