// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.FailingMessages;
import io.github.backstop.port.status.Fault;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.StatusDetails;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An alert is sent again when the code of its diagnosis changes. */
class DiagnosisCodeTest {

    private static final PortReport DOWN = disconnected("nothing answers at mq1(1414)", "start the queue manager");
    private static final PortReport REFUSED = disconnected("the login was refused", "check the password");

    private static PortReport disconnected(String problem, String remedy) {
        return report(Map.of("condition", "RECOVERING", "waitsFor", "CONNECTION", "fault", problem, "remedy", remedy),
                0);
    }

    private static PortReport report(Map<String, String> status, int count) {
        return report(status, count, "attempt " + count);
    }

    private static PortReport report(Map<String, String> status, int count, String reason) {
        return new PortReport("orders", "shop", "ORDERS",
                new PortCondition(PortStatus.read(status), StatusDetails.read(status), "", true, true),
                reason, "", false, new PortFigures(count, 0, count, 0, 0, 1, count, count,
                        new FailingMessages(count, Optional.of(Instant.ofEpochSecond(count))), 0), 1, "", Map.of());
    }

    private static String code(PortReport... reports) {
        FleetPort port = FleetPort.of(List.of(reports), Optional.empty(), Optional.empty(), List.of());
        return Diagnoses.of(port, port.worst()).code();
    }

    @Test
    void anotherActionHasAnotherCode() {
        assertThat(List.of(code(DOWN), code(REFUSED), code(report(Map.of("condition", "RETRYING"), 1)),
                code(report(Map.of("condition", "RETRYING", "traits", "OUTAGE_CAUSE"), 1)))).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource({"RETRYING, '', ''", "RETRYING, SEVERAL_FAILED, ''", "RETRYING, SEVERAL_FAILED, a call failed",
        "PAUSED, '', a call failed"})
    void nobodyIsToldToKeepAMessageThatIsProbablyBad(String condition, String traits, String failure) {
        PortReport report = report(Map.of("condition", condition, "traits", traits, "failure", failure,
                "suspectId", "ID:01", "suspectPoison", "state:22001"), 1);
        FleetPort port = FleetPort.of(List.of(report), Optional.empty(), Optional.empty(), List.of());

        assertThat(Diagnoses.of(port, port.worst()).text()).doesNotContain("do not move");
        assertThat(report.condition().suspectsOutage()).isEqualTo(condition.equals("PAUSED"));
    }

    @ParameterizedTest
    @EnumSource
    void countsAndTimesDoNotChangeIt(Condition condition) {
        Map<String, String> status = Map.of("condition", condition.name());
        assertThat(code(report(status, 1))).isNotEmpty().isEqualTo(code(report(status, 500)));
    }

    @ParameterizedTest
    @EnumSource
    void eachClauseIsASentence(Condition condition) {
        PortReport report = report(Map.of("condition", condition.name(), "stoppedBy", "POISON", "traits", "NON_DURABLE",
                "failure", "the call failed", "failureRemedy", "make room"), 1);
        FleetPort port = FleetPort.of(List.of(report), Optional.empty(), Optional.empty(), List.of());

        assertThat(Diagnoses.of(port, port.worst()).text()).doesNotContain(";").doesNotContainPattern("\\. [a-z]");
    }

    @ParameterizedTest
    @CsvSource({"use the old name, use the old name", "'', backstop check"})
    void aWaitForRecoveryKeepsItsCodeAndGivesItsOwnRemedy(String remedy, String advice) {
        PortReport report = report(
                Map.of("condition", "STALLED", "state", "STARTED", "waitsFor", "RECOVERY", "remedy", remedy), 1);
        FleetPort port = FleetPort.of(List.of(report), Optional.empty(), Optional.empty(), List.of());

        assertThat(code(report)).isEqualTo("await-recovery");
        assertThat(Diagnoses.of(port, port.worst()).brief()).last().asString().contains(advice);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            the server cannot recover after a crash, so x | fix-recovery+start    | as its server cannot | restart
            maxSessions must be a number                  | correct-setting+start | an invalid setting   | Correct the
            """)
    void aServerThatCannotRecoverIsNoInvalidSetting(String reason, String code, String problem, String action) {
        PortReport report = report(Map.of("condition", "STOPPED", "stoppedBy", "CONFIGURATION"), 1, reason);
        FleetPort port = FleetPort.of(List.of(report), Optional.empty(), Optional.empty(), List.of());

        assertThat(code(report)).isEqualTo(code);
        assertThat(Diagnoses.of(port, port.worst()).text()).contains(problem, action);
    }

    /** 0.10.0 stores these codes. Never change them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            MISSING                                                           | run-port
            REFUSED                                                           | redeploy
            PAUSED                                                            | fix-all
            PAUSED&traits=OUTAGE_CAUSE,EXPIRING&exception=a.B&cause=a.B       | restore
            PAUSED&failure=x&failureRemedy=a; b                               | remedy-61+keep
            PAUSED&failure=x                                                  | remedy-cd3f8dc2+keep
            RETRYING                                                          | fix-or-move
            RETRYING&traits=SEVERAL_FAILED                                    | fix-all+keep
            RETRYING&traits=SEVERAL_FAILED&suspectId=ID:01                    | read-and-move
            RETRYING&failure=x&failureRemedy=a                                | remedy-61+move
            FAILING                                                           | fix-or-resend
            FAILING&failure=x&failureRemedy=a                                 | remedy-61+resend
            RECOVERING&waitsFor=OUTAGE_CHECK                                  | fix
            RECOVERING                                                        | remedy-281358bf
            RECOVERING&fault=x                                                | remedy-d04bdf74
            NOT_FLOWING                                                       | find-holder
            STOPPED&stoppedBy=POISON                                          | fix-or-move+start
            STOPPED&stoppedBy=NO_PLACE_FOR_MESSAGE                            | make-room+start
            STOPPED&stoppedBy=NO_PLACE_FOR_MESSAGE&refusedMove=x&moveRemedy=a | make-room+start
            """)
    void aNewWordingKeepsIt(String status, String code) {
        assertThat(code(report(FactsColumn.read("condition=" + status), 1))).isEqualTo(code);
    }

    @ParameterizedTest
    @CsvSource({"exception=a.A, z.Z", "exception=z.Z, a.A", "traits=EXPIRING, ''"})
    void classesAndExpiryDoNotChooseTheServerThatGivesIt(String ofPoison, String classOfOutage) {
        PortReport poison = report(FactsColumn.read("condition=PAUSED&" + ofPoison), 1);
        PortReport outage = report(Map.of("condition", "PAUSED", "traits", "OUTAGE_CAUSE",
                "exception", classOfOutage), 1);

        assertThat(code(poison, outage)).isEqualTo("restore");
    }

    @Test
    void theServerThatTriedTheMoveGivesTheBackoutQueuesAnswer() {
        String stop = "condition=STOPPED&stoppedBy=NO_PLACE_FOR_MESSAGE";
        PortReport tried = report(FactsColumn.read(stop + "&failure=refused&refusedMove=refused&moveRemedy=grant"), 1);
        FleetPort port = FleetPort.of(List.of(tried, report(FactsColumn.read(stop), 1)), Optional.empty(),
                Optional.empty(), List.of());

        assertThat(Diagnoses.of(port, port.worst()).text()).contains(". Refused.", "Grant. Then start");
    }

    @Test
    void aRemedyKeepsItsCodeAndItsCommandsOnItsWayThroughTheTable() {
        Fault fault = new Fault("x", "look; then act").then(Remedy.of("run", "backstop doctor")).then("and more");
        Map<String, String> row = new HashMap<>(FactsColumn.read(FactsColumn.write(StatusDetails.of(fault).fields())));
        row.put("condition", "RECOVERING");
        FleetPort port = FleetPort.of(List.of(report(row, 1)), Optional.empty(), Optional.empty(), List.of());

        assertThat(Diagnoses.of(port, port.worst())).extracting(Diagnosis::code, Diagnosis::fix)
                .containsExactly("remedy-" + Integer.toHexString("look; then act".hashCode()), fault.fix());
    }

    @Test
    void theCommandThatMovesAMessageIsWhole() {
        FleetPort port = FleetPort.of(List.of(report(Map.of("condition", "RETRYING", "suspectId", "ID:01",
                "suspectPoison", "state:22001"), 1)), Optional.empty(), Optional.empty(), List.of());

        assertThat(Diagnoses.of(port, port.worst()).fix().commands())
                .containsExactly("backstop move orders ID:01", "poisonExceptions=state:22001");
    }

    @Test
    void serversWithDifferentFaultsAgreeOnIt() {
        assertThat(code(DOWN, REFUSED)).isEqualTo(code(REFUSED, DOWN));
    }
}
