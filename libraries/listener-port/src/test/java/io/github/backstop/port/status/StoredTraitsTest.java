// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The fixture has each trait as 0.15.0 stores it in the fleet's table. Never change it. */
class StoredTraitsTest {

    @Test
    void eachIsStillKnown() throws IOException {
        String stored = Files.readString(Path.of("src/test/resources/released/0.15.0/traits.txt")).strip();

        assertThat(StatusDetails.read(Map.of("traits", stored)).traits()).extracting(Enum::name)
                .containsExactlyInAnyOrder(stored.split(","));
    }
}
