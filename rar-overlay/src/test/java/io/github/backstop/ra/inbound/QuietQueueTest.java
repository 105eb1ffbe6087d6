// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import jakarta.resource.ResourceException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bad orders that are left on a quiet queue pause nothing, with IBM's client. */
@Tag("client")
@Tag("adapter")
class QuietQueueTest {

    private final Service service = new Service();
    private final Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ)");
    private final List<ListenerPortMXBean> ports = new ArrayList<>();

    @AfterEach
    void close() {
        site.close();
    }

    /** A port under another name knows as little of the messages as one of another server, or after a restart. */
    private void start(String name) throws ResourceException {
        ports.add(site.start(name, service.bean(name), spec -> {
            spec.setProfile("production");
            spec.setKeepOrder("false");
            spec.setMaximumSessions("5");
        }));
    }

    @ParameterizedTest
    @CsvSource({"1, 150, 3, 6, false", "1, 400, 50, 0, true", "2, 150, 3, 0, false"})
    void thePortShowsFailingAndDeliversTheNextGoodOrder(int servers, int orders, int oneIn, int badTail,
            boolean restart) throws Exception {
        for (int server = 0; server < servers; server++) {
            start("server" + server);
        }
        List<String> sent = new Random(1).ints(orders, 0, oneIn).mapToObj(draw -> draw == 0 ? "bad" : "good").toList();
        site.send(sent.toArray(String[]::new));
        await().until(() -> service.processed.size() == sent.stream().filter("good"::equals).count());
        site.send(Service.numbered("bad", badTail));
        if (restart) {
            site.deactivateAll();
            ports.clear();
            start("restarted");
        }

        for (int quiet = 0; quiet < 3; quiet++) {
            long next = failures() + site.depth("Q1");
            await().until(() -> {
                site.time().skip(Duration.ofSeconds(1));
                return failures() >= next || ports.stream().anyMatch(port -> port.getOutages() > 0);
            });
        }

        await().until(() -> {
            site.time().skip(Duration.ofSeconds(1));
            return ports.stream().noneMatch(port -> port.getCondition().equals("STARTED"));
        });
        assertThat(ports).extracting(ListenerPortMXBean::getCondition).containsOnly("FAILING");
        site.time().stop(); // so the order cannot wait for a timer
        site.send("next");
        await().until(() -> service.processed.contains("next"));
        assertThat(ports).extracting(ListenerPortMXBean::getOutages).allMatch(outages -> outages == 0);
    }

    private long failures() {
        return ports.stream().mapToLong(ListenerPortMXBean::getRolledBack).sum();
    }
}
