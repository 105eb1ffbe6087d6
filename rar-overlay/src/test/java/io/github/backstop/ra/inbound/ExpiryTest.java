// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.AdapterLog;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("client")
class ExpiryTest extends IbmSite {
    private static final String TEN_MINUTES = "queue:///Q1?expiry=600000";

    private final AdapterLog log = new AdapterLog("io.github.backstop.port");
    private Consumer<BackstopActivationSpec> route = spec -> { };

    ExpiryTest() {
        queues("");
    }

    @AfterEach
    void closeLog() {
        log.close();
    }

    private List<String> warningsAfterSomeRetries(String retryFor, String keepOrder) throws Exception {
        ListenerPortMXBean port = site.activate(PORT, bean, spec -> {
            route.accept(spec);
            spec.setRetryFor(retryFor);
            spec.setKeepOrder(keepOrder);
            spec.setRedeliveryDelay("20");
        });
        await().until(() -> port.getRolledBack() >= 4);
        return log.lines().stream().filter(line -> line.matches("BSTP174[12]W.*")).toList();
    }

    @ParameterizedTest
    @CsvSource({"900, true, 1", "60, true, 0", "900, false, 0", "900, , 0"})
    void anOrderedPortWarnsOfMessagesBehindAFailedOne(String retryFor, String keepOrder, int count) throws Exception {
        site.send("bad", "lasting");
        site.sendTo(TEN_MINUTES, "one", "two");

        assertThat(warningsAfterSomeRetries(retryFor, keepOrder)).hasSize(count)
                .allSatisfy(line -> assertThat(line).contains("BSTP1742W", "expiry", "keepOrder=false"));
    }

    @Test
    void behindIbmsAdapterItNamesASettingThatWorksThere() throws Exception {
        route = behind("habit=EAGER");
        site.send("bad");
        site.sendTo(TEN_MINUTES, "one");

        assertThat(warningsAfterSomeRetries("900", "true")).singleElement().asString()
                .contains("BSTP1742W", "a lower retryFor");
    }

    @ParameterizedTest
    @CsvSource({"900, 1", "60, 0"})
    void aPortWarnsOnceOfFailingMessagesThatExpireBeforeTheirMove(String retryFor, int count) throws Exception {
        site.sendTo(TEN_MINUTES, "bad1", "bad2");

        assertThat(warningsAfterSomeRetries(retryFor, "false")).hasSize(count)
                .allSatisfy(line -> assertThat(line).contains("BSTP1741W", "never reaches the backout queue"));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", ", true"})
    void aCapOnTheQueueCountsAlthoughTheSenderAllowsADay(String keepOrder, boolean wrapped) throws Exception {
        if (wrapped) {
            route = behind("habit=EAGER");
        }
        site.queueManager().mqsc("ALTER QLOCAL(Q1) CAPEXPRY(6000)");
        site.sendTo("queue:///Q1?expiry=86400000", "bad");

        assertThat(warningsAfterSomeRetries("900", keepOrder)).singleElement().asString().contains("BSTP1741W");
    }
}
