// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Wire;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What waiting messages and the attempts of a pause cost in round trips, counted at a proxy. */
@Tag("client")
@Tag("adapter")
class WaitingCostTest {

    private final Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ) MAXDEPTH(9999)");
    private final Wire wire = new Wire(site.queueManager().port());
    private final Service service = new Service();

    @AfterEach
    void close() {
        site.close();
        wire.close();
    }

    private ListenerPortMXBean start(Consumer<BackstopActivationSpec> values) throws Exception {
        site.adapter().setQueueWatchInterval("0");
        return site.activate("port", service.bean("bean"), values.andThen(spec -> spec.setPort("" + wire.port())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "absent IS NULL"})
    void eachDelayedMessageCostsTheSame(String selector) throws Exception {
        ListenerPortMXBean port = start(spec -> {
            spec.setMessageSelector(selector);
            spec.setMaximumRetries("5");
            spec.setRedeliveryDelay("900000");
        });
        await().until(() -> port.getState().equals("STARTED") && !port.isStarting());
        long before = wire.roundTrips();

        site.send(Service.numbered("bad", 100));
        await().until(() -> port.getRolledBack() == 100);

        assertThat(wire.roundTrips() - before).isLessThan(100 * 16);
    }

    @Test
    void anAttemptCostsTheSameAtAnyDepthOnceItHasReachedTheEnd() throws Exception {
        service.outage = Service.REFUSED;
        site.send(Service.numbered("m", 700));
        ListenerPortMXBean port = start(spec -> {
            spec.setRetryFor("900");
            spec.setMaximumSessions("2");
            spec.setRedeliveryDelay("900000");
            spec.setOutagePause("600");
            spec.setOutagePauseLimit("600");
        });
        await().until(() -> !port.getNextAttempt().isEmpty());
        site.time().stop(); // so that one attempt reads to the end on any machine
        Service.failAttempts(port, 1);
        long shallow = attempt(port);

        site.send(Service.numbered("m", 1000));
        assertThat(attempt(port)).isGreaterThan(1000);

        assertThat(attempt(port)).isLessThan(shallow + 30).isLessThan(300);
    }

    private long attempt(ListenerPortMXBean port) {
        long before = wire.roundTrips();
        Service.failAttempts(port, 1);
        return wire.roundTrips() - before;
    }
}
