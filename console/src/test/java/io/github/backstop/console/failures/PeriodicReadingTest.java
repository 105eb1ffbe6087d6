// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.status.StatusDetails;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeriodicReadingTest extends Incident {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leavesOutOnlyTheSettingsAndTheMetrics(boolean keepOrder) throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
        activate("ORDERS", spec -> {
            spec.setRetryFor("900");
            spec.setKeepOrder(String.valueOf(keepOrder));
        });
        Ports ports = new Ports(MBEANS);

        await().untilAsserted(() -> {
            PortView periodic = ports.readAt(Instant.now()).views().get(0);
            assertThat(periodic.isStarted()).isTrue();
            assertThat(periodic.settings()).isEmpty();
            assertThat(periodic.details().has(StatusDetails.Trait.ORDERED)).isEqualTo(keepOrder);
            assertThat(periodic).usingRecursiveComparison().ignoringFields("settings", "figures")
                    .isEqualTo(ports.view("LP.ORDERS"));
        });
    }
}
