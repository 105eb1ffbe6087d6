// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.explain.Situation;
import io.github.backstop.port.verdict.PortMode;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.runtime.support.QuietPortLog;
import io.github.backstop.runtime.support.SimulatedQueue;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(QuietPortLog.class)
class PortModeTest {
    private static PortMode mode(String settings, PortMode.Access access, int threshold) {
        PortSettings.Builder values = PortSettings.builder();
        Stream.of(settings.split(" ")).map(pair -> pair.split("="))
                .forEach(pair -> values.set(pair[0], pair[1], SettingSource.ADMIN_OBJECT));
        return new PortMode(values.build(), access, Optional.of(new RequeueRule(threshold, "BOQ")));
    }

    @ParameterizedTest
    @CsvSource({"maximumRetries=5, ANY, 3, counted, false, false", "redeliveryDelay=9, ANY, 3, counted, true, false",
        "outageDetection=true, ANY, 3, counted with outages, false, true",
        "outageDetection=true, NEXT, 3, counted with outages, false, false",
        "profile=production, ANY, 0, ordered, false, false", "profile=production, ANY, 3, flow, true, true",
        "retryFor=9 keepOrder=false, ANY, 0, flow, true, false",
        "retryFor=9 maximumSessions=2, ANY, 0, flow, true, false",
        "retryFor=9 maximumSessions=2, ANY_IN_PAUSE, 0, ordered, false, false",
        "retryFor=9 maximumSessions=2, NEXT, 0, ordered, false, false"})
    void settingsConsumerAndQueueDecideTogether(String settings, PortMode.Access access, int threshold, String kind,
            boolean delays, boolean putsBack) {
        PortMode mode = mode(settings, access, threshold);

        assertThat(mode.kind()).hasToString(kind);
        assertThat(mode.delaysMessages()).isEqualTo(delays);
        assertThat(mode.putsBack()).isEqualTo(putsBack);
    }

    @ParameterizedTest
    @CsvSource({"maximumRetries=5, 3, 3, '', false", "backoutThreshold=2, 3, 2, BOQ, false",
        "backoutThreshold=5, 3, 3, BOQ, false", "backoutThreshold=5 backoutRequeueQueue=OWN, 0, 5, OWN, false",
        "backoutThreshold=2 engine=IBM, 3, 3, '', true", "backoutThreshold=0 engine=IBM, 3, 3, '', true"})
    void theLowerThresholdMoves(String settings, int threshold, int movesAt, String portsQueue, boolean ignored) {
        PortMode mode = mode(settings, PortMode.Access.ANY, threshold);

        assertThat(mode.threshold()).isEqualTo(movesAt);
        assertThat(mode.portsRule().backoutQueue()).isEqualTo(portsQueue);
        assertThat(mode.withoutEffect().containsKey("backoutThreshold")).isEqualTo(ignored);
    }

    /** Behind IBM's adapter the whole port still waits, but a put-back lets others pass between its attempts. */
    @Test
    void putBacksAlsoEndTheOrderOfAPortThatWaitsAsAWhole() {
        assertThat(mode("profile=production", PortMode.Access.ANY_IN_PAUSE, 3).asMap())
                .containsEntry("keepOrder", "false");
    }

    @ParameterizedTest
    @CsvSource({"0, true", "3, false"})
    void aPortShowsTheOrderThatItKeepsAndExplainAgrees(int threshold, boolean keepsOrder) {
        SimulatedQueue queue = new SimulatedQueue(threshold,
                id -> id.equals("bad") ? SimulatedQueue.ROLLBACK_ONLY : null, "profile", "production");
        queue.put("bad");
        queue.put("good");
        queue.runFor(10);
        PortMode mode = queue.port().outages().mode();

        assertThat(queue.processed.isEmpty()).isEqualTo(keepsOrder);
        assertThat(mode.inForce()).filteredOn(setting -> setting.name().equals("keepOrder")).singleElement()
                .satisfies(setting -> {
                    assertThat(setting.value()).isEqualTo(String.valueOf(keepsOrder));
                    assertThat(setting.meaning().contains("BOTHRESH(3)")).isNotEqualTo(keepsOrder);
                });
        assertThat(Situation.of(Map.of("profile", "production", "BOTHRESH", "" + threshold)).mode().kind())
                .isEqualTo(mode.kind());
    }
}
