// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.payara;

import static io.github.backstop.description.payara.ScriptedDomain.DOMAIN;
import static io.github.backstop.description.payara.ScriptedDomain.XML;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.description.payara.Settings.Service;
import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.Interruption;
import io.github.backstop.description.server.RefusedException;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which calls each kind of change makes, and in which order. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "install needs a POSIX system")
class PayaraChangesTest extends ShopObjects {

    @Test
    void aNewDomainGetsANodeIdAndItsApplicationsOnlyAfterTheRestart(@TempDir Path home) throws Exception {
        try (ScriptedDomain fresh = new ScriptedDomain(home, "new.xml")) {
            List<String> calls = fresh.apply(fresh.work(objects, variables, variables.keySet()));

            assertThat(calls).filteredOn(call -> call.contains("xa-servername")).singleElement().asString()
                    .matches("set configs.config.server-config.transaction-service.property.\\S+=[0-9a-f]{16}");
            assertThat(String.join("\n", calls)).doesNotContain("-secret").containsSubsequence(
                    "create-password-alias backstop_mq_password", "create-file-user --groups backstop-operator",
                    "automatic-recovery=true", "timeout-in-seconds=120", "RecoveryResynchTimeout=0",
                    "deploy backstop.rar", "password=${ALIAS\\=backstop_mq_password} jms_backstop_pool",
                    "create-jdbc-resource", "otherProperties=recoveryInterval\\=5; outagePause\\=3 lp/LP.ORDERS",
                    "stop-domain", "start-domain", "deploy backstop-no-rar.ear", "deploy orders.jar");
            assertThat(fresh.file(DOMAIN + "lib/db.jar")).hasSameBinaryContentAs(domain.file(DOMAIN + "lib/db.jar"));
            assertThat(fresh.driver().console()).hasToString("http://localhost:8081/backstop/");
        }
    }

    @Test
    void whatIsUnchangedCostsNoCall() throws Exception {
        assertThat(domain.work(objects, variables, Set.of()).changes()).isEmpty();
        assertThat(install()).isEmpty();
    }

    @Test
    void aPortsSettingsAreOneCall() throws Exception {
        set(PORT, "retryFor", "60");
        set(PORT, "outagePause", "");
        set(PORT, "poisonCauses", "a;b\\");

        assertThat(interruptions()).containsExactly(Interruption.PORT);
        String properties = "resources.admin-object-resource.lp/LP.ORDERS.property.";
        assertThat(install()).containsExactly("set " + properties
                + "otherProperties=recoveryInterval=5; poisonCauses=a\\;b\\\\ " + properties + "retryFor=60");
    }

    @Test
    void aPortsQueueNeedsARestart() throws Exception {
        set(PORT, "queueName", "OTHER");

        assertThat(install()).endsWith("stop-domain", "start-domain");
    }

    @Test
    void aNewPortWithItsFactoryAndApplicationInterruptsNothing() throws Exception {
        objects.addAll(List.of(object(Kind.FACTORY, "jms/new", "type=ConnectionFactory", "password=${ENV=MQ_PASSWORD}"),
                object(Kind.PORT, "lp/new", "listenerPort=NEW"),
                withFile(Kind.APPLICATION, "new.ear", domain.archive("copy", Map.of("A.class", "")))));

        assertThat(interruptions()).containsOnly(Interruption.NOTHING);
        assertThat(install()).map(call -> call.split(" ")[0]).containsExactly("create-connector-connection-pool",
                "create-connector-resource", "create-admin-object", "deploy");
    }

    @Test
    void aReleaseKeepsTheApplicationsNameAndTouchesNothingElse() throws Exception {
        release(APPLICATION, Map.of("A.class", "2"));

        assertThat(interruptions()).containsExactly(Interruption.APPLICATION);
        assertThat(install()).containsExactly("deploy --force=true --name orders --enabled=true orders.jar");
    }

    @Test
    void noBeanRunsWithHalfOfANewConnection() throws Exception {
        set(FACTORY, "hostName", "mq2");
        set(FACTORY, "channel", "NEW");

        assertThat(install()).containsExactly("disable orders",
                "set " + POOL + "property.hostName=mq2 " + POOL + "property.channel=NEW", "stop-domain", "start-domain",
                "enable orders");
    }

    @Test
    void theNextRunEnablesWhatAFailedOneHasDisabled() throws Exception {
        set(FACTORY, "hostName", "mq2");
        domain.append("refused", "set ");
        assertThatThrownBy(this::install).isInstanceOf(RefusedException.class).hasMessageContaining("remote failure");

        set(FACTORY, "hostName", "mq1");

        assertThat(install()).containsExactly("enable orders");
        assertThat(install()).isEmpty();
    }

    @Test
    void anApplicationThatHasFailedAtTheBootDoesNotBlockItsRepair() throws Exception {
        domain.append("unloaded orders", "");
        set(FACTORY, "hostName", "mq2");

        assertThat(install()).containsExactly("disable orders", "set " + POOL + "property.hostName=mq2", "stop-domain",
                "start-domain");
    }

    @Test
    void anApplicationThatAPersonHasDisabledStaysSo() throws Exception {
        domain.change(XML, "ref=\"orders\"", "ref=\"orders\" enabled=\"false\"");
        set(FACTORY, "hostName", "mq2");
        release(APPLICATION, Map.of("A.class", "2"));

        assertThat(install()).doesNotContain("enable orders").last().asString().contains("--enabled=false");
    }

    @Test
    void aSmallerPoolKeepsItsOtherTuning() throws Exception {
        set(DATA_SOURCE, "poolSize", "10");
        set(DATA_SOURCE, "a.b", "c");

        String pool = "resources.jdbc-connection-pool.shop.";
        assertThat(install()).contains("set " + pool + "steady-pool-size=0 " + pool + "max-pool-size=10 " + pool
                + "property.a\\.b=c");
    }

    @Test
    void aPoolThatAKillHasLeftWithoutItsResourceIsCompleted() throws Exception {
        domain.change(XML, "<jdbc-resource pool-name=\"shop\" jndi-name=\"jdbc/shop\"/>", "");

        assertThat(install()).containsExactly("create-jdbc-resource --connectionpoolid shop jdbc/shop");
    }

    @Test
    void aRemovalKeepsAPoolThatAnotherNameUses() throws Exception {
        domain.change(XML, "</resources>", "<jdbc-resource pool-name='shop' jndi-name='jdbc/theirs'/></resources>");
        ServerObject removed = objects.stream().filter(one -> one.name().equals(DATA_SOURCE)).findFirst().orElseThrow();
        objects.remove(removed);

        assertThat(domain.apply(new Work(List.of(new Change(Optional.of(removed), Optional.empty(), false)), objects,
                variables, Set.of(), true))).contains("delete-jdbc-resource jdbc/shop")
                .noneMatch(call -> call.contains("-pool"));
    }

    @Test
    void theAdapterAndTheDriverAreReplacedWhileTheServerIsStopped() throws Exception {
        release("backstop", Map.of("new.jar", "2"));
        release("db.jar", Map.of("Xa.class", "2"));
        release("console", Map.of("console.war", "2"));
        domain.append("refused", "stop-domain");
        assertThatThrownBy(this::install).isInstanceOf(RefusedException.class);
        assertThat(domain.file(DOMAIN + "applications/backstop").toFile().list()).containsExactly("old.jar");

        Files.delete(domain.file("refused"));

        assertThat(install()).startsWith("stop-domain", "start-domain", "undeploy backstop-no-rar",
                "deploy backstop-no-rar.ear");
        assertThat(domain.file(DOMAIN + "applications/backstop").toFile().list()).containsExactly("new.jar");
        assertThat(domain.driver().read(objects)).filteredOn(found -> found.name().matches("backstop|db.jar"))
                .hasSize(2).allSatisfy(found -> assertThat(found.files().get(0))
                        .hasSameBinaryContentAs(domain.file("releases/of " + found.name())));
    }

    @Test
    void whatWasUnpackedByHandIsReadInsteadOfItsOldArchive() throws Exception {
        domain.change(XML, "backstop-no-rar", "backstop-console");
        domain.deploy("backstop-console", "backstop-console.war", Map.of("old.jar", "1"));
        for (String name : List.of("backstop", "backstop-console")) {
            Path unpacked = domain.file(DOMAIN + "applications/" + name);
            Files.move(unpacked.resolve("old.jar"), Files.createDirectory(unpacked.resolve("lib")).resolve("new.jar"));
        }

        assertThat(domain.driver().read(objects))
                .filteredOn(found -> found.kind() == Kind.ADAPTER || found.kind() == Kind.CONSOLE).hasSize(2)
                .allSatisfy(found -> assertThat(found.files()).singleElement().satisfies(archive -> {
                    try (ZipFile zip = new ZipFile(archive.toFile())) {
                        assertThat(zip.stream().map(ZipEntry::getName)).containsOnly("lib/", "lib/new.jar");
                    }
                }));
    }

    @Test
    void aStoppedDomainIsStartedOnceWithItsNewDriver() throws Exception {
        release("db.jar", Map.of("Xa.class", "2"));
        domain.close();

        assertThat(install()).containsExactly("start-domain");
        assertThat(domain.file(DOMAIN + "lib/db.jar")).hasSameBinaryContentAs(domain.file("releases/of db.jar"));
    }

    @Test
    void aStoppedDomainsPortStartsWithItsNewSettings() throws Exception {
        set(PORT, "retryFor", "60");
        domain.close();

        assertThat(install()).map(call -> call.split(" ")[0])
                .containsExactly("start-domain", "set", "stop-domain", "start-domain");
    }

    @Test
    void aStopThatHasOutlivedItsInstallationIsWaitedFor() throws Exception {
        domain.change("glassfish/bin/asadmin", "shift 7", "shift 7; read -r line; touch ended; exit");
        Process stop = new ProcessBuilder("sh", domain.file("glassfish/bin/asadmin").toString(), "--terse=true",
                "--interactive=false", "--echo=false", "--host", "127.0.0.1", "--port", domain.port(), "stop-domain")
                .start();
        FutureTask<Boolean> sawItsEnd = new FutureTask<>(() ->
                !domain.driver().isRunning() && Files.exists(domain.file("ended")));
        Thread next = new Thread(sawItsEnd);
        next.start();
        await().until(() -> next.getState() == Thread.State.TIMED_WAITING || sawItsEnd.isDone());

        domain.close();
        stop.getOutputStream().close();

        assertThat(sawItsEnd.get()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "120,"})
    void theServersDefaultCountsOnlyWhereItWasAskedFor(String known, String found) throws Exception {
        domain.change(XML, " timeout-in-seconds=\"120\"", "");

        assertThat(domain.driver().read(List.of(Service.TIMEOUT.with("60"), Service.TIMEOUT.with(known))).stream()
                .filter(one -> one.kind() == Kind.SETTING).map(Settings::value).findFirst())
                .isEqualTo(Optional.ofNullable(found));
    }

    private List<Interruption> interruptions() throws Exception {
        return domain.work(objects, variables, Set.of()).changes().stream().map(domain.driver()::interruption).toList();
    }
}
