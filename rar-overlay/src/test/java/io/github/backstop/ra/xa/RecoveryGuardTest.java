// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.common.ServerProperties;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.platform.JdbcPool;
import io.github.backstop.platform.JdbcPool.Enlistment;
import io.github.backstop.platform.Product;
import io.github.backstop.platform.RecoveryLimit;
import io.github.backstop.platform.RecoveryPool;
import io.github.backstop.platform.ServerSetup;
import io.github.backstop.platform.ServerSetup.Factory;
import io.github.backstop.platform.recovery.RefusedPrepares;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.RecoveryGaps;
import io.github.backstop.ra.config.ConnectionSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The guard's rules, for set-ups as the servers report them. */
class RecoveryGuardTest {
    private static final ConnectionSettings QM1 = connection("QM1", "localhost", "");
    private static final ConnectionSettings QM2 = connection("QM2", "::1", "mq-secret");

    private final Properties system = new Properties();
    private final ServerProperties settings = new ServerProperties(system, Map.of());
    private final List<RecoveryPool> pools = new ArrayList<>(List.of(pool("QM1")));
    private final List<Factory> withoutLogin = new ArrayList<>();
    private final List<JdbcPool> dataSources = new ArrayList<>();
    private final RecoveryGuard guard = new RecoveryGuard(() -> settings, this::read);
    private Product server;
    private boolean recovers = true;
    private boolean micro;
    private String nodeId = "shop";
    private boolean defaultNodeId;
    private int readings;

    @AfterEach
    void forgetTheRefusal() {
        RefusedPrepares.clear();
    }

    @Test
    void payaraAsItComesIsRefusedUntilBothGapsAreClosed() {
        onPayara();
        recovers = false;
        pools.clear();

        XAException vote = guard.refusal(QM1, false).orElseThrow();

        assertThat(vote.errorCode).isBetween(XAException.XA_RBBASE, XAException.XA_RBEND);
        assertThat(RefusedPrepares.onThisThread()).contains(vote.getMessage());
        assertThat(vote).hasMessageContainingAll(
                "Fix: asadmin set configs.config.server-config.transaction-service.automatic-recovery=true]",
                "--steadypoolsize 0 recovery-QM1; asadmin create-connector-resource --poolname recovery-QM1 "
                        + "jms/recovery-QM1]");
        recovers = true;
        assertThat(refusal(QM1, false)).contains("NO_RECOVERY_POOL").doesNotContain("CRASH_RECOVERY_OFF");
        pools.add(pool("QM1"));
        assertThat(refusal(QM1, false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, ALIAS, asadmin create-password-alias RECOVERY_QM2_PASSWORD;",
        "true, ENV, --postbootcommandfile"})
    void aPoolForAnotherQueueManagerHasThePortsConnectionButNotItsSecret(boolean isMicro, String store, String step) {
        onPayara();
        micro = isMicro;

        assertThat(refusal(QM1, false)).isEmpty();
        assertThat(refusal(QM2, false)).doesNotContain("mq-secret").contains(step, "--property 'hostName=\\:\\:1:"
                + "password=${" + store + "\\=RECOVERY_QM2_PASSWORD}:queueManager=QM2' recovery-QM2");
        assertThat(refusal(QM2, false).contains("asadmin")).isEqualTo(!isMicro);
    }

    @Test
    void microNeedsADirectoryThatLasts() {
        onPayara();
        system.setProperty("com.sun.aas.instanceRoot", "/tmp/payaramicro-rt123tmp");

        assertThat(refusal(QM1, false)).contains("STATE_NOT_KEPT", "--rootdir");
    }

    @ParameterizedTest
    @CsvSource({"false, asadmin set , ; asadmin restart-domain", "true, --prebootcommandfile: set , ''"})
    void payaraNeedsANodeIdAndIsProposedAShortOneOfItsOwn(boolean isMicro, String before, String after) {
        onPayara();
        micro = isMicro;
        defaultNodeId = true;
        system.setProperty("com.sun.aas.instanceRoot", "/srv/注文管理/order-service/production/domains/domain1");
        String first = refusal(QM1, false);
        system.setProperty("com.sun.aas.instanceRoot", "/srv/shop");

        assertThat(first).contains("DEFAULT_NODE_ID").isNotEqualTo(refusal(QM1, false))
                .containsPattern(before + " ?\\S+\\.xa-servername=[-0-9a-f]{23}" + after + "]");
        defaultNodeId = false;
        assertThat(refusal(QM1, false)).isEmpty();
    }

    @Test
    void wildFlyNeedsANodeIdAndOnlyAFactoryNeedsALogin() {
        onWildFly();
        nodeId = "1";
        defaultNodeId = true;
        assertThat(refusal(QM1, false)).containsPattern("-Djboss.tx.node.id=[-0-9a-f]{23}]");

        nodeId = "shop";
        defaultNodeId = false;
        withoutLogin.add(new Factory("java:/jms/spare", "/spare", "QM1", true));
        withoutLogin.add(new Factory("java:/jms/shipping", "/shipping", "QM2", false));

        assertThat(refusal(QM2, true)).contains("NO_RECOVERY_LOGIN", "/shipping:write-attribute(name=recovery-user");
        assertThat(refusal(QM2, false)).as("a port").isEmpty();
        assertThat(refusal(QM1, true)).as("another definition recovers it").isEmpty();
    }

    @Test
    void aGoodServerIsReadOnceAndLibertyNever() {
        system.setProperty("server.output.dir", "/srv/shop");
        assertThat(refusal(QM2, false)).isEmpty();
        onPayara();
        assertThat(refusal(QM1, false) + refusal(QM1, false)).isEmpty();

        assertThat(readings).isOne();
    }

    /** On a busy WildFly a reading takes seconds, and each port's connectTimeout runs meanwhile. */
    @Test
    void portsThatStartDuringAReadingShareTheNextOne() throws Exception {
        onPayara();
        CompletableFuture<Void> firstEnds = new CompletableFuture<Void>().orTimeout(1, TimeUnit.MINUTES);
        RecoveryGuard slow = new RecoveryGuard(() -> settings, () -> {
            Optional<ServerSetup> setup = read();
            firstEnds.join();
            return setup;
        });
        FutureTask<Boolean> first = startAndAwaitBlock(slow);
        recovers = false;
        List<FutureTask<Boolean>> others = Stream.generate(() -> startAndAwaitBlock(slow)).limit(15).toList();

        firstEnds.complete(null);

        assertThat(first.get()).isFalse();
        for (FutureTask<Boolean> other : others) {
            assertThat(other.get()).as("a gap that was there at its start").isTrue();
        }
        assertThat(readings).isEqualTo(2);
    }

    private static FutureTask<Boolean> startAndAwaitBlock(RecoveryGuard asked) {
        FutureTask<Boolean> answer = new FutureTask<>(() -> asked.mayRefuse(QM1));
        Thread port = new Thread(answer);
        port.start();
        await().until(() -> port.getState() == Thread.State.WAITING || port.getState() == Thread.State.BLOCKED);
        return answer;
    }

    @Test
    void aThresholdOfOneNeedsAServerThatRecovers() {
        onPayara();
        assertThatCode(() -> guard.portStarts(QM1, () -> 1)).doesNotThrowAnyException();
        recovers = false;

        assertThatCode(() -> guard.portStarts(QM1, () -> 0)).doesNotThrowAnyException();
        assertThatCode(() -> guard.portStarts(QM1, () -> 2)).doesNotThrowAnyException();
        assertThatThrownBy(() -> guard.portStarts(QM1, () -> 1)).isInstanceOf(InvalidPropertyException.class)
                .hasMessageStartingWith(RefusedPrepares.CANNOT_RECOVER)
                .hasMessageContainingAll("threshold of 1", "automatic-recovery=true");
    }

    @Test
    void aDefinedDataSourceCountsUntilTheDomainHasAPoolForItsUser() {
        onPayara();
        dataSources.add(dataSource("java:app/own", Enlistment.XA_WITHOUT_RECOVERY, "ledger"));
        dataSources.add(dataSource("reports", Enlistment.XA, "reader"));
        assertThatThrownBy(() -> guard.portStarts(QM1, () -> 1))
                .hasMessageContaining("NEVER_RECOVERED, data source java:app/own");

        dataSources.add(dataSource("twin", Enlistment.XA, "ledger"));

        assertThatCode(() -> guard.portStarts(QM1, () -> 1)).doesNotThrowAnyException();
    }

    @Test
    void aRefusedPortStartsOnceItsOwnCauseIsGone() {
        onPayara();
        String refusal = refusal(QM2, true);
        dataSources.add(dataSource("java:app/anothers", Enlistment.XA_WITHOUT_RECOVERY, "ledger"));
        assertThatThrownBy(() -> guard.requireFixed(refusal)).hasMessageContaining("queue manager QM2");

        pools.add(pool("QM2"));

        assertThatCode(() -> guard.requireFixed(refusal)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({"true, true, can lose", "yes, false, neither true nor false", "false, false,"})
    void theSettingTurnsTheGuardOffAndIsReported(String value, boolean passes, String reported) {
        onPayara();
        recovers = false;
        system.setProperty(RefusedPrepares.SETTING, value);

        assertThat(guard.refusal(QM1, false).isEmpty()).isEqualTo(passes);
        Optional<String> text = RecoveryGaps.guardOff(settings).map(Finding::text);
        assertThat(reported == null ? text.isEmpty() : text.orElseThrow().contains(reported)).as("%s", text).isTrue();
    }

    private void onPayara() {
        server = Product.PAYARA;
        system.setProperty("com.sun.aas.instanceRoot", "/srv/shop");
        guard.inherit(QM1);
    }

    private void onWildFly() {
        server = Product.WILDFLY;
        system.setProperty("jboss.server.data.dir", "/srv/shop");
    }

    private Optional<ServerSetup> read() {
        readings++;
        return Optional.of(new ServerSetup(server, Duration.ZERO, Duration.ZERO, recovers, pools, withoutLogin, nodeId,
                defaultNodeId, Optional.empty(), false, dataSources, RecoveryLimit.NONE, micro));
    }

    private String refusal(ConnectionSettings connection, boolean ofFactory) {
        return guard.refusal(connection, ofFactory).map(XAException::getMessage).orElse("");
    }

    private static RecoveryPool pool(String queueManager) {
        return new RecoveryPool(queueManager, "jms/" + queueManager, true, RecoveryPool.Reference.ENABLED);
    }

    private static JdbcPool dataSource(String name, Enlistment enlistment, String user) {
        return JdbcPool.of(name, JdbcPool.WRAPPER, enlistment, Map.of("uniqueName", "shop", "user", user));
    }

    private static ConnectionSettings connection(String queueManager, String host, String password) {
        return new ConnectionSettings(host, 1414, "APP", queueManager, "", "", "orders", password, "", "",
                Map.of());
    }
}
