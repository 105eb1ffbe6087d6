// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.PortState.Kind;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.runtime.retention.LeftState;
import io.github.backstop.runtime.retention.StateFile;
import io.github.backstop.runtime.support.PortFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The state file holds what somebody decided, and nothing else. */
class SavedStateTest {
    private final Logger log = Logger.getLogger("io.github.backstop.port");
    private final List<String> lines = new CopyOnWriteArrayList<>();
    @TempDir
    private Path directory;

    @BeforeEach
    void listen() {
        log.setFilter(line -> lines.add(line.getMessage()));
    }

    @AfterEach
    void stopListening() {
        log.setFilter(null);
    }

    private PortFixture port(String initialState) {
        return new PortFixture(builder -> builder.memory(new StateFile(directory, "LP.ORDERS")),
                "stateRetention", "OPERATOR", "initialState", initialState);
    }

    private PortState afterRestart(String initialState) {
        return port(initialState).open().port.state();
    }

    private Path file() {
        return directory.resolve("LP.ORDERS.properties");
    }

    /** Unlike a permission, this also hinders root. */
    private Path blockWrites() throws IOException {
        return Files.createDirectory(directory.resolve("LP.ORDERS.properties.new"));
    }

    private static PortFixture stop(PortFixture fixture) {
        fixture.port.stop();
        fixture.work.runAll();
        return fixture;
    }

    private static void aMinutePasses(PortFixture fixture) {
        fixture.work.runAll();
        fixture.time.advance(Duration.ofMinutes(1));
        fixture.work.runAll();
    }

    @Test
    void anAutomaticStartDoesNotOverrideALaterInitialState() {
        port("STARTED").open().port.close();

        assertThat(afterRestart("STOPPED").stoppedBy()).isEqualTo(StoppedBy.INITIAL_STATE);
    }

    @Test
    void aStartThatOnlyEndedAStopDoesNotOverrideALaterInitialState() {
        stop(port("STARTED").open()).start();

        assertThat(afterRestart("STOPPED").stoppedBy()).isEqualTo(StoppedBy.INITIAL_STATE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStartWithoutRetentionEndsTheSavedStopToo(boolean byDeployment) {
        PortFixture stopped = stop(port("STARTED").open());
        PortFixture fixture = byDeployment ? port("STARTED") : stopped;
        fixture.settings();

        if (byDeployment) {
            fixture.open();
        } else {
            fixture.start();
        }

        assertThat(afterRestart("STARTED").kind()).isEqualTo(PortState.Kind.STARTED);
    }

    @Test
    void aReconnectionAfterTheSettingHasChangedIsNoStart() {
        PortFixture before = stop(port("STARTED").open());
        before.start();
        before.settings("stateRetention", "OPERATOR", "initialState", "STOPPED");
        before.port.connectionLost(new IOException("2009"));
        aMinutePasses(before);
        assertThat(before.port.state().kind()).isEqualTo(Kind.STARTED);

        assertThat(afterRestart("STOPPED").stoppedBy()).isEqualTo(StoppedBy.INITIAL_STATE);
    }

    @Test
    void aRestartOfTheAdapterIsNoStart() {
        PortFixture before = port("STOPPED");
        before.port.open(Optional.of(new LeftState(null, before.time.instant(), "")));
        before.work.runAll();

        assertThat(afterRestart("STOPPED").stoppedBy()).isEqualTo(StoppedBy.INITIAL_STATE);
    }

    @Test
    void aStartCountsWhileTheQueueManagerIsAway() {
        PortFixture before = stop(port("STARTED").open());
        before.delegate.failNext(new IOException("2538"));
        before.start();
        assertThat(before.port.state().kind()).isEqualTo(Kind.RECOVERING);

        assertThat(afterRestart("STARTED").kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void aStartThatAReleaseSavedHoldsWithAWarningUntilTheSettingAgrees() throws IOException {
        Files.copy(Path.of("src/test/resources/released/1ec70a2e/LP.ORDERS.properties"), file());

        assertThat(afterRestart("STOPPED").kind()).isEqualTo(Kind.STARTED);
        assertThat(afterRestart("STOPPED").kind()).isEqualTo(Kind.STARTED);
        assertThat(afterRestart("STARTED").kind()).isEqualTo(Kind.STARTED);
        assertThat(afterRestart("STOPPED").kind()).isEqualTo(Kind.STOPPED);
        assertThat(lines).filteredOn(line -> line.startsWith("BSTP0034W")).hasSize(2)
                .allMatch(line -> line.contains("initialState=STOPPED") && line.contains("LP.ORDERS.properties"));
    }

    @ParameterizedTest
    @CsvSource({"STARTED, STOPPED", "STOPPED, STARTED"})
    void aFailedSaveIsReportedAndRepeated(String initialState, Kind wanted) throws IOException {
        PortFixture before = port(initialState).open();
        Path obstacle = blockWrites();
        if (wanted == Kind.STOPPED) {
            stop(before);
        } else {
            before.start();
        }
        aMinutePasses(before);
        assertThat(before.port.health().problem()).contains("not saved yet", file().toString());

        Files.delete(obstacle);
        aMinutePasses(before);

        assertThat(before.port.health().problem()).isEmpty();
        assertThat(lines).map(line -> line.substring(0, 9)).containsOnlyOnce("BSTP0029W", "BSTP0035I");
        assertThat(afterRestart(initialState).kind()).isEqualTo(wanted);
    }

    @Test
    void closingMakesALastAttempt() throws IOException {
        Path obstacle = blockWrites();
        PortFixture before = stop(port("STARTED").open());
        Files.delete(obstacle);
        before.port.close();

        assertThat(afterRestart("STARTED").stoppedBy()).isEqualTo(StoppedBy.OPERATOR);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnsavedStopIsNotWrittenAfterAStartOrAnUndeployment(boolean started) throws IOException {
        Path obstacle = blockWrites();
        PortFixture before = stop(port("STARTED").open());
        if (started) {
            before.start();
        } else {
            before.port.close();
        }
        Files.delete(obstacle);
        aMinutePasses(before);

        assertThat(file()).doesNotExist();
    }

    @Test
    void aFullDiskIsNoProblemForAStopThatItHolds() throws IOException {
        stop(port("STARTED").open());
        blockWrites();

        assertThat(port("STARTED").open().port.health().problem()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'', empty, STARTED", "state=STOP, damaged, STARTED", "state=STARTED, damaged, STOPPED"})
    void aDamagedFileKeepsThePortStoppedUntilAnOperatorStartsIt(String content, String fault, String initialState)
            throws IOException {
        Files.writeString(file(), content);
        port(initialState).open().port.close();

        PortFixture fixture = port(initialState).open();
        assertThat(fixture.port.state().stoppedBy()).isEqualTo(StoppedBy.CONFIGURATION);
        assertThat(fixture.port.state().reason()).contains(file().toString(), "the file is " + fault);
        assertThat(lines).anyMatch(line -> line.startsWith("BSTP0030W") && line.contains("the file is " + fault));

        fixture.start();
        assertThat(afterRestart(initialState).kind()).isEqualTo(Kind.STARTED);
    }

    @Test
    void aDirectoryThatCannotExistKeepsNoPortFromStarting() throws IOException {
        directory = Files.createFile(directory.resolve("home")).resolve("backstop");

        PortFixture fixture = port("STARTED").open();

        assertThat(fixture.port.state().kind()).isEqualTo(Kind.STARTED);
        assertThat(fixture.port.health().problem()).isEmpty();
    }
}
