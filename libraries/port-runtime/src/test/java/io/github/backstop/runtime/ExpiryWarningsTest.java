// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.PortFixture;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ExpiryWarningsTest {
    private final PortFixture fixture = new PortFixture("profile", "production", "keepOrder", "true").open();

    @Test
    void aPortLooksOnlyWhileItWaitsAndIsQuietAfterAWarning() {
        AtomicInteger looks = new AtomicInteger();
        Activation life = fixture.delegate.lastLife();
        Runnable check = () -> life.checkExpiry(() ->
                Map.of("ID:02", Duration.ofSeconds(looks.incrementAndGet() == 1 ? 901 : 20)));
        check.run();
        assertThat(looks).hasValue(0);

        fixture.deliverPoison(0, 1);
        for (int second = 0; second < 400; second++) {
            check.run();
            fixture.time.advance(Duration.ofSeconds(1));
        }

        assertThat(looks).as("after 0, 5 and 305 s").hasValue(3);
        assertThat(fixture.port.history()).filteredOn(entry -> entry.toString().contains("BSTP1742W")).hasSize(2);
    }

    @Test
    void theStatusTellsOfAnExpiryUntilThatIsLongPast() {
        Activation life = fixture.delegate.lastLife();
        fixture.deliverPoison(0, 1);
        assertThat(fixture.port.health().status().get("traits")).doesNotContain("EXPIRING");

        life.checkExpiry(() -> Map.of("ID:02", Duration.ofSeconds(20)));
        assertThat(fixture.port.health().status().get("traits")).contains("EXPIRING");

        fixture.time.advance(Duration.ofMinutes(11));
        assertThat(fixture.port.health().status().get("traits")).doesNotContain("EXPIRING");
    }
}
