// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.description.server.ServerObject.Id;
import io.github.backstop.description.server.ServerObject.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port that is missing after a change takes that back, unless it was meant to go or is only slow. */
class MissingPortsTest {
    private static final Id REFUNDS = new Id(Kind.APPLICATION, "refunds.jar");
    private static final Id RETURNS = new Id(Kind.PORT, "returns");

    private Team team;
    private FakeServer server;

    @BeforeEach
    void describeAnApplicationWithTwoBeans(@TempDir Path directory) throws Exception {
        team = new Team(directory);
        server = team.server;
        team.addPort("returns");
        team.file.remove(new Id(Kind.APPLICATION, "returns.jar"));
        team.port("returns").put(FakeServer.APPLICATION, REFUNDS.name());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReleaseCanDropABean(boolean withItsPort) throws Exception {
        team.install();
        team.release("refunds", FakeServer.WITHOUT + "returns");
        if (withItsPort) {
            team.file.remove(RETURNS);
        }

        team.install();

        assertThat(server.inForce).containsOnlyKeys("orders", "refunds");
        assertThat(team.output).anyMatch(line -> line.endsWith("backstop retire returns"));
        team.install("--previous");
        assertThat(server.inForce).containsKey("returns");
    }

    @Test
    void soCanTheFirstReleaseAfterABuildThatWasDeployedByHand() throws Exception {
        deployRefundsByHand();
        team.file.put(REFUNDS, Map.of("content", FakeServer.WITHOUT + "returns"));
        team.file.remove(RETURNS);

        team.install("--overwrite");

        assertThat(server.state()).isEqualTo(team.file);
        assertThat(team.output).anyMatch(line -> line.endsWith("backstop retire returns"));
    }

    @Test
    void aPortThatMayHaveGoneWithSuchABuildIsReportedAndTakesNothingBack() throws Exception {
        deployRefundsByHand();
        team.file.put(REFUNDS, Map.of("content", FakeServer.WITHOUT + "returns"));

        assertThatThrownBy(() -> team.install("--overwrite")).hasMessageContainingAll("do not work", "returns");

        assertThat(server.state()).isEqualTo(team.file);
        team.install();
    }

    @Test
    void aChangeThatBreaksAnApplicationOfTheTeamsOwnIsTakenBack() throws Exception {
        deployRefundsByHand();
        team.removePort("orders");
        team.file.put(new Id(Kind.DRIVER, "other.jar"), Map.of("content", FakeServer.UNLOADABLE));

        assertThatThrownBy(() -> team.install("--overwrite")).hasMessageEndingWith("back at its earlier set-up.");
    }

    @Test
    void aShortWaitDoesNotTakeBackASlowRelease() throws Exception {
        team.install();
        team.release("orders", "build 2");
        slowDown();

        team.install();

        assertThat(server.state()).isEqualTo(team.file);
    }

    @Test
    void norDoesItLeaveTheWayBackUnfinished() throws Exception {
        team.install();
        team.release("orders", FakeServer.BROKEN);
        slowDown();
        assertThatThrownBy(team::install).hasMessageEndingWith("back at its earlier set-up.");

        team.release("orders", "build 1");
        team.install();
        assertThat(team.output).contains("Nothing to change.");
    }

    private void slowDown() {
        server.lag = 2;
        team.waitForMissing = Duration.ofMinutes(1);
    }

    private void deployRefundsByHand() throws Exception {
        team.file.remove(REFUNDS);
        team.install();
        server.objects.put(REFUNDS, Map.of());
        server.contents.put(REFUNDS, "by hand");
        server.startPorts();
    }
}
