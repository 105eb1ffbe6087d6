// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.bench.broker.Manner;
import io.github.backstop.bench.broker.Provider;
import io.github.backstop.bench.load.Loads;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ContestantTest {

    @Test
    void brokerAndClientsInJvmsOfTheirOwnDoWhatTheyAreAsked(@TempDir Path logs) throws Exception {
        try (Contestant ours = new Contestant("ours", Provider.BACKSTOP, "64m", logs)) {
            String id = ours.open(Loads.ONE_WAY, Manner.CONFIRMED, 64, 1, Provider.QUEUE_PREFIX);

            assertThat(ours.slice(id, 20).get(Loads.ONE_WAY).operations()).isPositive();
        }
    }
}
