// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.Traffic.Sent;
import io.github.backstop.runtime.support.QuietPortLog;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bad orders that are left on a quiet queue are no outage, and an outage is one only while it lasts. */
@ExtendWith(QuietPortLog.class)
class BadOrdersTest {

    private static Traffic quiet(int servers) {
        Traffic traffic = new Traffic(1, servers, 1, 0, "profile=production keepOrder=false maximumSessions=5");
        traffic.quiet();
        return traffic;
    }

    @ParameterizedTest
    @CsvSource({"1, 150, 3, 6, false", "1, 400, 50, 0, true", "2, 150, 3, 0, false"})
    void thePortShowsFailingAndDeliversTheNextGoodOrderAtOnce(int servers, int orders, int oneIn, int badTail,
            boolean restart) {
        Traffic traffic = quiet(servers);
        new Random(1).ints(orders, 0, oneIn).forEach(draw -> traffic.send(draw == 0 ? Fault.BAD : Fault.NONE, 1));
        traffic.send(Fault.BAD, badTail);
        traffic.runFor(20);
        if (restart) {
            traffic.servers.get(0).restart(Duration.ofSeconds(5));
        }
        traffic.runFor(200);

        assertThat(traffic.ports()).hasSize(servers).allSatisfy(port -> {
            assertThat(port.outages().count()).isZero();
            assertThat(port.health().condition()).isEqualTo("FAILING");
        });
        Sent good = traffic.send(true);
        traffic.runFor(1);
        assertThat(good.processed).isNotNull();
    }

    @Test
    void aPauseLastsAsLongAsItsMessagesStay() {
        Traffic traffic = quiet(2);
        traffic.outage = Fault.BAD;
        traffic.send(Fault.NONE, 60);

        traffic.runFor(3600);

        assertThat(traffic.ports()).hasSize(2).allSatisfy(port -> {
            assertThat(port.outages().count()).isOne();
            assertThat(port.health().condition()).isEqualTo("PAUSED");
        });
        assertThat(traffic.moved()).isZero();
    }

    @Test
    void itEndsWhenAnotherServerHasLeftOnlyPoison() {
        Traffic traffic = quiet(1);
        traffic.outage = Fault.BAD;
        traffic.send(Fault.BAD, 8);
        List<Sent> good = traffic.send(Fault.NONE, 180);
        traffic.runFor(300);
        assertThat(traffic.ports().get(0).health().condition()).isEqualTo("PAUSED");

        traffic.outage = Fault.NONE;
        good.forEach(traffic::expire); // this port cannot tell who has taken them
        traffic.runFor(180);

        assertThat(traffic.ports().get(0).outages().status()).isEmpty();
        assertThat(traffic.ports().get(0).outages().count()).isOne();
    }
}
