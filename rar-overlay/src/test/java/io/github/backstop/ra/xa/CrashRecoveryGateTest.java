// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestXid;
import io.github.backstop.ra.support.ContextLoader.Call;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashRecoveryGateTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    Path directory;

    private final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").start();
    private final AdapterLog log = new AdapterLog();
    private CrashRecoveryGate lastRun;

    @BeforeEach
    void theLastRunPreparedABranchAndTheChannelIsDown() {
        lastRun = new CrashRecoveryGate(Optional.of(directory), true, new Properties());
        CrashMarkers.Marking marking = lastRun.marking("QM1_2026-01-02_03.04.05", settings("QM1")).orElseThrow();
        BranchId branch = BranchId.parse("1:01:01");
        marking.preparing(branch);
        marking.settled(branch);
        queueManager.mqsc("STOP CHANNEL(SYSTEM.DEF.SVRCONN)");
    }

    @AfterEach
    void close() {
        queueManager.close();
        log.close();
    }

    private ConnectionSettings settings(String name) {
        return settings(name, queueManager);
    }

    private static ConnectionSettings settings(String name, EmbeddedQueueManager target) {
        BackstopResourceAdapter adapter = new BackstopResourceAdapter();
        adapter.setConnectionNameList("127.0.0.1(" + target.port() + ")");
        adapter.setQueueManager(name);
        return ConnectionSettings.of(adapter, null);
    }

    /** Completes with whether it connected. */
    private CompletableFuture<Boolean> recover(String name) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                new CrashRecoveryGate(Optional.of(directory), true, new Properties()).connect(settings(name),
                        new MqConnections(settings(name))::xaConnection, MqConnections::queueManagerId).close();
                return true;
            } catch (JMSException unreachable) {
                return false;
            }
        });
    }

    private CompletableFuture<Boolean> waitingRecovery(String name) {
        CompletableFuture<Boolean> recovery = recover(name);
        await().until(() -> log.lines().stream().anyMatch(line -> line.startsWith("BSTP0441W")));
        assertThat(recovery).isNotDone();
        return recovery;
    }

    @Test
    void waitsForTheQueueManagerAfterACrash() {
        CompletableFuture<Boolean> recovery = waitingRecovery("QM1");
        queueManager.mqsc("START CHANNEL(SYSTEM.DEF.SVRCONN)");
        assertThat(recovery).succeedsWithin(PATIENCE).isEqualTo(true);
    }

    @Test
    void deletingTheMarkerEndsTheWait() throws IOException {
        CompletableFuture<Boolean> recovery = waitingRecovery("");
        Files.delete(directory.resolve("QM1.active"));
        assertThat(recovery).succeedsWithin(PATIENCE);
    }

    @Test
    void doesNotWaitForAnUnusedQueueManagerOrAfterAnOrderlyStop() {
        assertThat(recover("QM2")).succeedsWithin(PATIENCE);
        lastRun.stop();
        assertThat(recover("QM1")).succeedsWithin(PATIENCE);
    }

    @Test
    void theMarkerOfAnotherCopyInThisJvmIsNoCrash() {
        Properties jvm = new Properties();
        CrashMarkers first = new CrashMarkers(directory, jvm);
        first.new Marking("QM2_2026-01-02_03.04.05", "QM2").preparing(BranchId.parse("1:01:01"));

        assertThat(first.named("QM2")).exists();
        assertThat(new CrashMarkers(directory, jvm).left()).containsExactly(first.named("QM1"));
    }

    @Test
    void aCrashsMarkerOutlastsAStopBeforeRecoveryHasScanned() throws JMSException {
        queueManager.mqsc("START CHANNEL(SYSTEM.DEF.SVRCONN)");
        CrashRecoveryGate gate = new CrashRecoveryGate(Optional.of(directory), true, new Properties());
        gate.connect(settings("QM1"), new MqConnections(settings("QM1"))::xaConnection, MqConnections::queueManagerId)
                .close();

        gate.stop();

        assertThat(directory.resolve("QM1.active"))
                .hasSameBinaryContentAs(Path.of("src/test/resources/released/4258050b/QM1.active"));
    }

    /** Payara would otherwise go on under another host name, and leave that branch prepared. */
    @Test
    void aSecondQueueManagerOfTheSameNameListsItsBranchesToo() throws Exception {
        queueManager.mqsc("START CHANNEL(SYSTEM.DEF.SVRCONN)");
        long created = Instant.now().getEpochSecond();
        await("another QMID").until(() -> Instant.now().getEpochSecond() > created);
        CrashRecoveryGate gate = new CrashRecoveryGate(Optional.of(directory), true, new Properties());
        try (EmbeddedQueueManager namesake = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q1)").start()) {
            ConnectionSettings second = settings("QM1", namesake);
            Xid branch = prepareAt(second);
            String firstId = connectPool(gate, settings("QM1"));

            assertThat(gate.holdsNextPool()).isTrue();
            assertThat(gate.listedAhead(second, connectPool(gate, second))).contains(Set.of(BranchId.of(branch)));

            gate.scan(settings("QM1"), firstId, () -> new Xid[0]);
            assertThat(gate.holdsNextPool()).isFalse();
        }
    }

    /** Returns the QMID that it reached. */
    private static String connectPool(CrashRecoveryGate gate, ConnectionSettings settings) throws JMSException {
        try (XAConnection connection =
                gate.connect(settings, new MqConnections(settings)::xaConnection, MqConnections::queueManagerId)) {
            return MqConnections.queueManagerId(connection);
        }
    }

    private static Xid prepareAt(ConnectionSettings settings) throws JMSException, XAException {
        Xid branch = TestXid.next();
        try (XAConnection connection = new MqConnections(settings).xaConnection()) {
            XASession session = connection.createXASession();
            session.getXAResource().start(branch, XAResource.TMNOFLAGS);
            session.createProducer(session.createQueue("Q1")).send(session.createTextMessage("reply"));
            session.getXAResource().end(branch, XAResource.TMSUCCESS);
            session.getXAResource().prepare(branch);
        }
        return branch;
    }

    @Test
    void onlyTheFirstScanAfterACrashIsRepeated() throws Exception {
        queueManager.mqsc("START CHANNEL(SYSTEM.DEF.SVRCONN)");
        CrashRecoveryGate gate = new CrashRecoveryGate(Optional.of(directory), true, new Properties());
        Call<Xid[], XAException> broken = () -> {
            throw new XAException(XAException.XAER_RMFAIL);
        };
        try (XAConnection connection = new MqConnections(settings("QM1")).xaConnection()) {
            String qmid = MqConnections.queueManagerId(connection);

            assertThat(gate.scan(settings("QM1"), qmid, broken)).isNullOrEmpty();
            assertThatThrownBy(() -> gate.scan(settings("QM1"), qmid, broken)).isInstanceOf(XAException.class);
        }
    }
}
