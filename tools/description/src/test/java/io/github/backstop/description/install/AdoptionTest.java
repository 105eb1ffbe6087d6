// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Id;
import io.github.backstop.description.server.ServerObject.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first installation on a server that has been set up in another way. */
class AdoptionTest {
    private Team team;

    @BeforeEach
    void setUp(@TempDir Path directory) throws IOException {
        team = new Team(directory);
        team.port("refunds").put("subscriptionName", "refunds");
        team.setUpByHand();
        team.portOnServer("orders").remove(ServerObject.PORT_NAME);
        team.secrets.put("MQ_PASSWORD", Team.SECRET);
    }

    @Test
    void aServerThatAgreesWithTheFileIsOnlyUpgraded() throws Exception {
        team.file.get(new Id(Kind.ADAPTER, "backstop")).put("content", "adapter 2");
        team.server.objects.put(new Id(Kind.SETTING, "transaction"), new TreeMap<>());
        team.file.put(new Id(Kind.SETTING, "transaction"), Map.of("recoverOnStartup", "true"));
        team.install();
        assertThat(team.server.state()).isEqualTo(team.file);
    }

    @Test
    void eachDifferenceIsListedAndNothingChanges() {
        team.portOnServer("orders").put("keepOrder", "false");
        team.port("refunds").put("maximumSessions", "5");
        team.release("orders", "build 2");
        var before = team.server.state();

        assertThatThrownBy(team::install).hasMessageContainingAll("was not set up by install",
                "port orders: the server has keepOrder: false, and the file has no keepOrder",
                "port refunds: the server has no maximumSessions, and the file has maximumSessions: 5",
                "application orders.jar: the server has another build");

        assertThat(team.server.state()).isEqualTo(before);
        assertThat(team.record()).doesNotExist();
    }

    @Test
    void theDeployedArchivesAreTheWayBack() throws Exception {
        team.release("orders", "build 2");
        team.install("--overwrite");
        team.install("--previous");
        assertThat(team.server.contents).doesNotContainValue("build 2");
        assertThat(team.server.inForce).containsOnlyKeys("orders", "refunds");
    }

    @Test
    void anObjectThatTheFileLacksGoesOnlyOnRequest() throws Exception {
        team.removePort("orders");
        assertThatThrownBy(team::install).hasMessageContainingAll("application orders.jar",
                "port orders: the server runs it");
        team.install("--overwrite");
        assertThat(team.server.state()).isEqualTo(team.file);
        assertThat(team.output).anyMatch(line -> line.endsWith("backstop retire orders"));
    }

    @Test
    void theRunningSubscriptionIsKept() {
        team.port("refunds").put("subscriptionName", "other");
        assertThatThrownBy(() -> team.install("--overwrite")).hasMessageContaining("durable subscription refunds");

        team.server.running = false;
        assertThatThrownBy(() -> team.install("--overwrite")).hasMessageContaining("cannot see whether");
    }

    @Test
    void aPasswordThatSomebodyHasTypedIsNeitherShownNorRecorded() throws Exception {
        team.server.objects.get(new Id(Kind.FACTORY, "jms/shop")).putAll(Map.of("password", "typed-secret",
                "sslKeyStorePassword", "typed-secret", "ccdtURL", "https://mq:typed-secret@example.org/table"));

        assertThatThrownBy(team::install).hasMessageContaining("password: ***").hasMessageNotContaining("typed-secret");
        team.install("--overwrite");

        assertThat(String.join("\n", team.output) + Files.readString(team.record()))
                .doesNotContain("typed-secret", Team.SECRET);
        assertThat(Files.getPosixFilePermissions(team.record().getParent()))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
}
