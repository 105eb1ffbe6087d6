// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.platform.PayaraResync.Progress;
import io.github.backstop.platform.ServerRecovery;
import io.github.backstop.port.check.Finding;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A crash has left a marker and one branch. The server tests show what Payara itself answers. */
class OrphanedBranchesTest {
    private static final BranchId ORPHAN = BranchId.parse("1:01:aa");
    private static final BranchId OTHER = BranchId.parse("1:02:bb");

    @TempDir
    Path directory;

    private final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q)")
            .start();
    private final AdapterLog log = new AdapterLog();
    private final Properties jvm = new Properties();
    private final Routes routes = new Routes();
    private Progress progress = Progress.ENDED;
    private Predicate<Xid> forgotten = any -> true;
    private ConnectionSettings settings;
    private XAConnection connection;
    private XASession session;
    private Path marker;
    private DecisionStore store;
    private CrashRecoveryGate gate;
    private OrphanedBranches orphans;

    @BeforeEach
    void crash() throws Exception {
        BackstopResourceAdapter adapter = new BackstopResourceAdapter();
        adapter.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
        adapter.setQueueManager("QM1");
        settings = ConnectionSettings.of(adapter, null);
        connection = new MqConnections(settings).xaConnection();
        session = connection.createXASession();
        prepare(ORPHAN);
        marker = Files.writeString(directory.resolve("QM1.active"), "\nformat=2\nQM1");
        store = new DecisionStore(directory.resolve("transactions"));
        routes.reached(settings, "");
        deploy(routes);
    }

    private void deploy(Routes known) {
        gate = new CrashRecoveryGate(Optional.of(directory), true, jvm);
        orphans = new OrphanedBranches(new ServerRecovery() {
            @Override
            public Progress progress() {
                return progress;
            }

            @Override
            public boolean hasForgotten(Xid branch) {
                return forgotten.test(branch);
            }
        }, gate, known, store);
    }

    @AfterEach
    void close() throws JMSException {
        try (log; queueManager) {
            connection.close();
        }
    }

    private void prepare(BranchId branch) throws JMSException, XAException {
        session.getXAResource().start(branch, XAResource.TMNOFLAGS);
        session.createProducer(session.createQueue("Q")).send(session.createMessage());
        session.getXAResource().end(branch, XAResource.TMSUCCESS);
        session.getXAResource().prepare(branch);
    }

    private void commit(Xid branch) {
        try {
            session.getXAResource().commit(branch, false);
        } catch (XAException e) {
            throw new AssertionError(e);
        }
    }

    private String error() {
        List<Finding> found = orphans.look();
        assertThat(found).extracting(Finding::severity).containsExactly(Finding.Severity.ERROR);
        return found.get(0).text();
    }

    @Test
    void anOrphanIsLoggedOnceAndReportedAcrossRedeploymentsUntilItIsSettled() {
        assertThat(List.of(error(), error())).allMatch(text -> text.endsWith(": " + ORPHAN));
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0449E")).singleElement().asString()
                .contains("queue manager QM1", ORPHAN.toString());
        gate.stop();
        deploy(routes);
        assertThat(error()).endsWith(": " + ORPHAN);

        commit(ORPHAN);

        assertThat(orphans.look()).isEmpty();
        gate.stop();
        assertThat(marker).doesNotExist();
    }

    @Test
    void aRecoveryThatHasScannedMayStillHaveFailedToCommit() throws Exception {
        FutureTask<Xid[]> scan = new FutureTask<>(() -> gate.scan(settings, MqConnections.queueManagerId(connection),
                () -> session.getXAResource().recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN)));
        Thread recovery = new Thread(scan);
        recovery.start();
        recovery.join();
        assertThat(scan.get()).hasSize(1);

        gate.stop();
        deploy(routes);

        assertThat(error()).endsWith(": " + ORPHAN);
    }

    @Test
    void nothingIsConcludedBeforeRecoveryIsKnownToHaveEnded() {
        for (Progress early : List.of(Progress.NOT_BEGUN, Progress.RUNNING, Progress.DIED)) {
            progress = early;
            assertThat(orphans.look()).isEmpty();
        }
        progress = Progress.UNKNOWN;
        assertThat(error()).contains("cannot be read").doesNotContain(ORPHAN.toString());
    }

    @Test
    void aLiveBranchIsLeftOutEvenIfItEndsDuringTheLook() throws Exception {
        prepare(OTHER);
        forgotten = ORPHAN::equals;
        assertThat(error()).endsWith(": " + ORPHAN);

        forgotten = branch -> {
            if (branch.equals(OTHER)) {
                commit(OTHER);
            }
            return true;
        };
        assertThat(error()).endsWith(": " + ORPHAN);
    }

    @Test
    void aBranchThatAnyCopyHasDecidedIsLeftOut() throws Exception {
        prepare(OTHER);
        Decision decision = new Decision(OTHER, Decision.Outcome.COMMIT, "QM1", "there", "pool", Instant.EPOCH);
        DecisionStore elsewhere = new DecisionStore(directory.resolve("elsewhere"));
        CompleterStatus otherCopy = new CompleterStatus(elsewhere);
        elsewhere.add(decision);
        otherCopy.register();
        try {
            assertThat(error()).endsWith(": " + ORPHAN);
        } finally {
            otherCopy.unregister();
        }
        assertThat(error()).endsWith(ORPHAN + ", " + OTHER);
        store.add(decision);
        assertThat(error()).endsWith(": " + ORPHAN);
    }

    @Test
    void aListThatCannotBeReadIsAnErrorUntilTheQueueManagerIsGivenUp() throws Exception {
        String qmid = MqConnections.queueManagerId(connection);
        connection.close();
        queueManager.mqsc("STOP CHANNEL(SYSTEM.DEF.SVRCONN)");
        assertThat(List.of(error(), error(), error())).allMatch(text -> text.contains("cannot be read"));
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP0450W")).hasSize(1);
        assertThat(orphans.getListings()).isEqualTo("UNREADABLE QM1");

        Files.delete(marker);
        assertThat(orphans.look()).isEmpty();

        assertThat(orphans.getListings()).isEqualTo("GIVEN_UP QM1");
        queueManager.mqsc("START CHANNEL(SYSTEM.DEF.SVRCONN)");
        routes.reached(settings, qmid);
        assertThat(error()).as("when a port has reached it again").endsWith(": " + ORPHAN);
    }

    @Test
    void onlyAnEmptyListTakesBackWhatWasFound() throws Exception {
        routes.reached(settings, MqConnections.queueManagerId(connection));
        orphans.look();
        Files.delete(marker);
        forgotten = any -> {
            throw new IllegalStateException("no answer");
        };
        orphans.look();
        assertThat(orphans.getListings()).isEqualTo("FOUND QM1");

        commit(ORPHAN);
        orphans.look();
        assertThat(orphans.getListings()).isEqualTo("EMPTY QM1");
    }

    @Test
    void withoutAMarkerAQueueManagerIsListedOnRequest() throws Exception {
        Files.delete(marker);
        deploy(routes);
        routes.reached(settings, MqConnections.queueManagerId(connection));
        assertThat(orphans.look()).isEmpty();

        orphans.include("QM1");
        orphans.include("QM1");

        assertThat(error()).endsWith(": " + ORPHAN);
        assertThat(marker).doesNotExist();
    }

    @Test
    void aCopyThatCannotAskReliesOnOneThatCan() {
        OrphanedBranches connected = orphans;
        deploy(new Routes());
        commit(ORPHAN);
        assertThat(error()).contains("no port or pool");

        assertThat(connected.look()).isEmpty();

        assertThat(orphans.look()).isEmpty();
    }
}
