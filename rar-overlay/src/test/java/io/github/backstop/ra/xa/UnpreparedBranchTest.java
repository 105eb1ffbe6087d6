// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.platform.recovery.PartialCommits;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.qmgr.Variant;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestXid;
import io.github.backstop.ra.server.Wire;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A connection breaks between the end of a branch and its prepare. */
@Tag("client")
@Tag("slow")
class UnpreparedBranchTest {
    @TempDir
    Path directory;

    private final Xid xid = TestXid.next();
    private final AdapterLog log = new AdapterLog();
    private final BackstopResourceAdapter adapter = new BackstopResourceAdapter();
    private final List<XAConnection> connections = new ArrayList<>();
    private EmbeddedQueueManager queueManager;
    private Wire wire;
    private BranchCompleter completer;
    private BranchGuard guard;
    private MessageConsumer consumer;
    private XAResource client;
    private CompletingXaResource resource;

    enum Call { END, ONE_PHASE_COMMIT, ROLLBACK }

    private void takeAMessage(boolean kept) throws Exception {
        EmbeddedQueueManager.Builder builder = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(IN)");
        queueManager = (kept ? builder.variant(Variant.KEEP_ENDED_BRANCHES) : builder).start();
        wire = new Wire(queueManager.port());
        adapter.setConnectionNameList("127.0.0.1(" + wire.port() + ")");
        startServer();
        ConnectionSettings settings = ConnectionSettings.of(adapter, null);
        XAConnection connection = new MqConnections(settings).xaConnection();
        connections.add(connection);
        connection.start();
        Session sender = connection.createSession();
        sender.createProducer(sender.createQueue("IN")).send(sender.createTextMessage("order"));
        XASession session = connection.createXASession();
        client = session.getXAResource();
        guard = new BranchGuard(completer, settings, connection, "port orders");
        resource = guard.wrap(client);
        consumer = session.createConsumer(session.createQueue("IN"));
        resource.start(xid, XAResource.TMNOFLAGS);
        assertThat(consumer.receiveNoWait()).isNotNull();
    }

    private void startServer() {
        completer = new BranchCompleter(new HostServer(directory, false));
        completer.start(adapter);
    }

    @AfterEach
    void end() {
        completer.stop(adapter);
        for (XAConnection connection : connections) {
            try {
                connection.close();
            } catch (JMSException broken) {
                // by the test
            }
        }
        wire.close();
        queueManager.close();
        log.close();
    }

    @ParameterizedTest(name = "{0}, ended branches kept: {1}")
    @CsvSource({"END, true", "END, false", "ONE_PHASE_COMMIT, true", "ONE_PHASE_COMMIT, false", "ROLLBACK, true",
        "ROLLBACK, false"})
    void theMessageIsFreedOnANewConnection(Call call, boolean kept) throws Exception {
        takeAMessage(kept);
        client.end(xid, XAResource.TMSUCCESS); // for END, this is the call whose reply was lost
        wire.cut();

        assertThatThrownBy(() -> {
            switch (call) {
                case END -> resource.end(xid, XAResource.TMSUCCESS);
                case ONE_PHASE_COMMIT -> resource.commit(xid, true);
                case ROLLBACK -> resource.rollback(xid);
            }
        }).isInstanceOf(XAException.class);
        assertThatThrownBy(() -> resource.rollback(xid)).isInstanceOf(XAException.class);

        awaitLog("BSTP1901I");
        awaitTheMessage();
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP1900W")).hasSize(1);
    }

    @Test
    void aClosedSessionThatDeniesItsBranchIsNotBelieved() throws Exception {
        takeAMessage(true);
        Xid denied = TestXid.next();
        resource.end(xid, XAResource.TMSUCCESS);
        resource.rollback(xid);
        XAResource closing = guard.wrap(failing("prepare", XAException.XAER_NOTA, new ArrayList<>()));
        closing.start(denied, XAResource.TMNOFLAGS);
        assertThat(consumer.receiveNoWait()).isNotNull();
        closing.end(denied, XAResource.TMSUCCESS);

        assertThatThrownBy(() -> closing.prepare(denied)).isInstanceOf(XAException.class);

        awaitTheMessage();
    }

    @Test
    void aBranchThatWasResolvedByHandIsForgotten() throws Exception {
        takeAMessage(true);
        List<String> calls = new ArrayList<>();
        XAResource afterRsvmqtrn = failing("commit", XAException.XA_HEURCOM, calls);

        assertThat(Completion.attempt(guard.decision(BranchId.of(xid), Decision.Outcome.COMMIT), afterRsvmqtrn))
                .isTrue();

        assertThat(calls).containsExactly("commit", "forget");
    }

    @Test
    void anOutcomeThatContradictsTheDecisionCountsWhetherTheServerOrTheCompleterMeetsIt() throws Exception {
        takeAMessage(true);
        for (int code : List.of(XAException.XA_HEURCOM, XAException.XA_HEURRB, XAException.XA_HEURMIX,
                XAException.XA_HEURHAZ, XAException.XA_RBROLLBACK)) {
            XAResource committing = failing("commit", code, new ArrayList<>());
            XAResource rollingBack = failing("rollback", code, new ArrayList<>());
            BranchId branch = BranchId.of(TestXid.next());
            boolean rolledBack = code == XAException.XA_HEURRB || code == XAException.XA_RBROLLBACK;

            long before = conflicts();
            Completion.attempt(guard.decision(branch, Decision.Outcome.COMMIT), committing);
            assertThatThrownBy(() -> guard.wrap(committing).commit(branch, false))
                    .hasFieldOrPropertyWithValue("errorCode", code);
            assertThat(conflicts() - before).as("commit, %d", code).isEqualTo(code == XAException.XA_HEURCOM ? 0 : 2);

            before = conflicts();
            Completion.attempt(guard.decision(branch, Decision.Outcome.ROLLBACK), rollingBack);
            assertThatThrownBy(() -> guard.wrap(rollingBack).rollback(branch))
                    .hasFieldOrPropertyWithValue("errorCode", code);
            assertThat(conflicts() - before).as("rollback, %d", code).isEqualTo(rolledBack ? 0 : 2);
        }
    }

    private static long conflicts() {
        return PartialCommits.ofThisServer().total("BSTP0435E");
    }

    /** The embedded queue manager gives neither answer, and has nothing to forget. */
    private XAResource failing(String call, int code, List<String> calls) {
        return (XAResource) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {XAResource.class},
                (proxy, method, arguments) -> {
                    calls.add(method.getName());
                    if (method.getName().equals(call)) {
                        throw new XAException(code);
                    }
                    return method.getName().equals("forget") ? null : method.invoke(client, arguments);
                });
    }

    @Test
    void aOnePhaseCommitWhoseReplyWasLostStands() throws Exception {
        takeAMessage(true);
        resource.end(xid, XAResource.TMSUCCESS);
        client.commit(xid, true);
        wire.cut();

        assertThatThrownBy(() -> resource.commit(xid, true)).isInstanceOf(XAException.class);

        awaitLog("BSTP1901I");
        assertThat(queueManager.queue("IN").depth()).isZero();
    }

    @Test
    void theBranchShowsAsPendingAndSurvivesARestartOfTheServer() throws Exception {
        takeAMessage(true);
        failTheCommitInAnOutage();
        assertThat(completer.status().getPendingBranches()).extracting(PendingBranch::outcome)
                .containsExactly("ROLLBACK");
        assertThat(queueManager.queue("IN").browse()).noneMatch(QueuedMessage::available);

        completer.stop(adapter);
        startServer();
        queueManager.mqsc("START CHANNEL(SYSTEM.DEF.SVRCONN)");

        awaitTheMessage();
    }

    @Test
    void aQueueManagerThatWasCreatedAgainLeavesNothingPending() throws Exception {
        takeAMessage(true);
        failTheCommitInAnOutage();
        String address = ConnectionSettings.of(adapter, null).toString();
        completer.unprepared().reached(address, "QM2_2099-01-01_00.00.00");
        assertThat(completer.unprepared().reasonToGiveUp(saved())).as("after another member answered").isEmpty();

        completer.unprepared().reached(address, "QM1_2099-01-01_00.00.00");

        awaitLog("BSTP1902W");
        assertThat(completer.status().getPendingBranches()).isEmpty();
    }

    @Test
    void onlyAnUnpreparedBranchIsGivenUpAfterADay() throws Exception {
        takeAMessage(true);
        failTheCommitInAnOutage();
        Decision old = new Decision(saved().branch(), Decision.Outcome.ROLLBACK, saved().qmid(), saved().address(),
                "port orders", Instant.now().minus(Duration.ofHours(25)));

        assertThat(completer.unprepared().reasonToGiveUp(old)).isEmpty();
        assertThat(completer.unprepared().reasonToGiveUp(old.unprepared())).isPresent();
    }

    private Decision saved() throws IOException {
        return DecisionFile.read(directory.resolve(DecisionFile.name(BranchId.of(xid))));
    }

    private void failTheCommitInAnOutage() throws XAException {
        resource.end(xid, XAResource.TMSUCCESS);
        wire.cut();
        queueManager.mqsc("STOP CHANNEL(SYSTEM.DEF.SVRCONN) MODE(FORCE)");
        assertThatThrownBy(() -> resource.commit(xid, true)).hasFieldOrPropertyWithValue("errorCode",
                XAException.XAER_RMFAIL);
    }

    private void awaitTheMessage() {
        await().untilAsserted(() -> {
            assertThat(completer.status().getPendingBranches()).isEmpty();
            assertThat(queueManager.queue("IN").browse()).singleElement().matches(QueuedMessage::available);
        });
    }

    private void awaitLog(String id) {
        await().until(() -> log.lines().stream().anyMatch(line -> line.startsWith(id)));
    }
}
