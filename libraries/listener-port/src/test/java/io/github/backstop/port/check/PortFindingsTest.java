// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.explain.Situation;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PortFindingsTest {

    @ParameterizedTest
    @CsvSource({"'', NOTE:ORDER_IMPLIED", "keepOrder=true, ''", "keepOrder=false, ''",
        "maximumSessions=4, NOTE:SEVERAL_SESSIONS", "keepOrder=true transacted=false, ERROR:NO_TRANSACTION",
        "BOTHRESH=3, WARNING:WAITS_WITH_PUT_BACKS", "BOTHRESH=3 keepOrder=true, ERROR:REFUSED",
        "keepOrder=true maximumRetries=5, WARNING:STOPS_BEFORE_RETRY_FOR",
        "keepOrder=true recoveryRetries=1000, WARNING:RECONNECTION_ENDS",
        "keepOrder=true recoveryRetries=5 halfOpenAfter=60, ''",
        "BOTHRESH=1, WARNING:PROFILE_LEFT_OUT WARNING:OUTAGE_MOVES_ALL",
        "subscription=NON_DURABLE, WARNING:PROFILE_LEFT_OUT WARNING:THRESHOLD_ZERO ERROR:NON_DURABLE",
        "retryFor=0 outageDetection=false BOTHRESH=3 maxSequentialDeliveryFailures=9, WARNING:COUNTS_FAILURES"})
    void aProductionPortHasNoWarningUntilSomethingIsChanged(String changes, String expected) {
        assertThat(findings(changes).map(finding -> finding.severity() + ":" + finding.rule())
                .collect(Collectors.joining(" "))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"'', keepOrder=false, keepOrder=false", "subscription=DURABLE, a lower retryFor, retryFor=60",
        "wrapped=true backoutRequeueQueue=BOQ maximumSessions=4, a lower retryFor, retryFor=60"})
    void anImpliedOrderNamesItsCostAndASettingThatThePortAccepts(String port, String remedy, String change) {
        assertThat(findings(port).filter(finding -> finding.rule().equals("ORDER_IMPLIED"))).singleElement()
                .asString().contains("at least 900 s", "set " + remedy);
        assertThat(findings(port + " " + change).map(Finding::rule)).doesNotContain("REFUSED", "PROFILE_LEFT_OUT");
    }

    @Test
    void aPortThatCannotUseRetryForIsNotToldToDropItsThreshold() {
        assertThat(findings("nonASFTimeout=5000 BOTHRESH=3")).isNotEmpty()
                .allSatisfy(finding -> assertThat(finding.fix().commands()).isEmpty());
    }

    @Test
    void aThresholdThatKeepsTheProfileOutComesWithItsCommand() {
        assertThat(findings("BOTHRESH=1").findFirst().orElseThrow()).satisfies(finding -> {
            assertThat(finding.fix().commands()).singleElement().asString().matches("ALTER QLOCAL.* BOTHRESH\\(0\\)");
            assertThat(finding.text()).contains("BOTHRESH(1)").doesNotContain("ALTER");
        });
    }

    @Test
    void severalSessionsAreNotSaidToKeepAnOrder() {
        assertThat(findings("subscription=DURABLE maximumSessions=10").map(Finding::text))
                .anyMatch(text -> text.contains("all 10 sessions wait")).noneMatch(text -> text.contains("can pass"));
    }

    private static Stream<Finding> findings(String changes) {
        Map<String, String> values = new HashMap<>(Map.of("profile", "production", "BOQNAME", "BOQ", "DEADQ", "DLQ"));
        Pattern.compile("(\\w+)=(\\w+)").matcher(changes).results()
                .forEach(change -> values.put(change.group(1), change.group(2)));
        Situation situation = Situation.of(values);
        return Stream.of(PortFindings.leftOut("port", situation.settings()).stream(),
                PortFindings.of("port", situation, true).stream(),
                PortFindings.reconnection("port", situation.settings()).stream()).flatMap(Function.identity());
    }
}
