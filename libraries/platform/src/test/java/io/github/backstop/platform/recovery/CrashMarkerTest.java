// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CrashMarkerTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void outlastsAnOrderlyStopIfRecoveryDiedAfterItsScan(boolean died, @TempDir Path directory) throws Exception {
        CrashMarker marker = new CrashMarker(Files.createFile(directory.resolve("shop.database")), true,
                new Properties(), () -> died);
        Thread recovery = new Thread(marker::scanned);
        recovery.start();
        recovery.join();

        marker.write(CrashMarker.STANDS_ALONE);
        marker.deleteUnlessNeeded();

        assertThat(Files.exists(marker.file())).isEqualTo(died);
    }
}
