// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retention;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.state.StoppedBy;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each release wrote the files in its directory. They must never be edited. */
class ReleasedStateFileTest {

    @ParameterizedTest
    @ValueSource(strings = {"acf054e", "1ec70a2e", "2b354823", "0.8.0"})
    void aReleasedFileIsFoundByThePortsNameAndReadWhole(String release) {
        Path directory = Path.of("src/test/resources/released", release);
        Instant since = Instant.parse("2026-01-02T03:04:05.678Z");

        assertThat(new StateFile(directory, "shop/Order Bean").recall())
                .contains(new LeftState(StoppedBy.POISON, since, "3 failed deliveries: Größe=0\n\tat shop.Work"));
        assertThat(new StateFile(directory, "LP.ORDERS").recall()).contains(new LeftState(null, since, ""));
    }

    /** Each reason suggests the other scope to a reader that ignores the key. */
    @Test
    void aReleasedStopKeepsItsScope() {
        Path directory = Path.of("src/test/resources/released/0.8.0");
        Instant since = Instant.parse("2026-01-02T03:04:05.678Z");

        assertThat(new StateFile(directory, "LP.FLEET").recall())
                .contains(new LeftState(StoppedBy.OPERATOR, since, "maintenance", true));
        assertThat(new StateFile(directory, "LP.SERVER").recall())
                .contains(new LeftState(StoppedBy.OPERATOR, since, "olga stopped it on all servers", false));
    }
}
