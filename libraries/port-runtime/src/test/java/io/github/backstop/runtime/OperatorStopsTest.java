// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.PortStatus.State;
import io.github.backstop.port.status.PortStatus.Stopper;
import io.github.backstop.runtime.retention.StateFile;
import io.github.backstop.runtime.support.PortFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a fleet's stop meets on one port. The fleet's tests take two servers through all sequences. */
class OperatorStopsTest {
    @TempDir
    private Path directory;
    private PortFixture fixture;
    private HostControl control;

    @Test
    void aSavedFleetStopHoldsUntilItIsLiftedAndThenGivesBackAnOperatorsStart() {
        boot("initialState", "STOPPED");
        fixture.start();
        stopWithFleet();

        boot("initialState", "STOPPED");
        assertThat(status()).isEqualTo("STOPPED OPERATOR FLEET START");
        lift();
        boot("initialState", "STOPPED");
        assertThat(fixture.port.state().kind()).isEqualTo(PortState.Kind.STARTED);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aPoisonStopMakesNoTrialDuringAFleetStopAndIsBackAfterIt(boolean drained) {
        boot("halfOpenAfter", "60");
        fixture.deliverPoison(0, 1);
        if (drained) {
            fixture.work.runAll();
        }
        stopWithFleet();
        fixture.time.advance(Duration.ofMinutes(5));
        assertThat(status()).isEqualTo("STOPPED OPERATOR FLEET START");

        lift();
        assertThat(status()).isEqualTo("STOPPED POISON SERVER RESTART");
    }

    @Test
    void aStopOfThisServerReplacesAFleetStopThatIsStillDraining() {
        boot("maximumRetries", "0");
        assertThat(control.stopWithFleet("olga")).isNotDone();
        assertThat(fixture.port.stop()).isNotDone();
        fixture.work.runAll();

        boot("maximumRetries", "0");
        lift();
        assertThat(status()).isEqualTo("STOPPED OPERATOR SERVER START");
    }

    @Test
    void aFleetStopKeepsItsScopeWhenTheAdapterRestarts() {
        boot("maximumRetries", "0");
        stopWithFleet();

        fixture = new PortFixture();
        assertThat(fixture.port.open(Optional.of(control.leftState()))).isNotDone();
        assertThat(status()).isEqualTo("STOPPED OPERATOR FLEET START");
    }

    /** Releases up to 0.7.0 wrote no scope. */
    @ParameterizedTest
    @CsvSource({"an operator stopped it, '', SERVER", "olga stopped it on all servers, '', FLEET",
        "any words, scope=FLEET, FLEET", "olga stopped it on all servers, scope=REGION, SERVER"})
    void aSavedStopHoldsWithAnyScopeOrNone(String reason, String line, String scope) throws IOException {
        Files.write(directory.resolve("orders.properties"), List.of("state=STOPPED", "stoppedBy=OPERATOR",
                "since=2026-01-01T00:00:00Z", "reason=" + reason, line));
        boot("maximumRetries", "0");
        assertThat(status()).isEqualTo("STOPPED OPERATOR " + scope + " START");
    }

    @Test
    void theStatusHasANameForEveryStateAndEveryOwnerOfAStop() {
        assertThat(Stream.of(State.values()).map(Enum::name))
                .containsAll(Stream.of(PortState.Kind.values()).map(Enum::name).toList());
        assertThat(Stream.of(Stopper.values()).map(Enum::name))
                .containsAll(Stream.of(StoppedBy.values()).map(Enum::name).toList());
    }

    private void boot(String setting, String value) {
        fixture = new PortFixture(builder -> builder.memory(new StateFile(directory, "orders")),
                "stateRetention", "ALL", setting, value).open();
        control = new HostControl(fixture.port);
    }

    private void stopWithFleet() {
        finish(control.stopWithFleet("olga"));
    }

    private void lift() {
        finish(control.liftFleetStop());
    }

    private void finish(CompletableFuture<PortState> change) {
        fixture.work.runAll();
        assertThat(change).isCompleted();
    }

    private String status() {
        fixture.work.runAll();
        return Stream.of("condition", "stoppedBy", "scope", "waitsFor").map(fixture.port.health().status()::get)
                .collect(Collectors.joining(" "));
    }
}
