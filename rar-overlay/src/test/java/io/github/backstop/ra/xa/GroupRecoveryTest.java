// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Group;
import io.github.backstop.ra.server.TestXid;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.KeptDir;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each branch is finished on its own member. The test is the transaction manager. */
@Tag("client")
@Tag("adapter")
class GroupRecoveryTest {
    @KeptDir
    private Path directory;
    private final BackstopResourceAdapter adapter = new BackstopResourceAdapter();
    private final List<XAConnection> connections = new ArrayList<>();
    private final AdapterLog log = new AdapterLog();
    private Group group;
    private CrashRecoveryGate gate;
    private BranchCompleter completer;

    private record Prepared(Xid xid, XAResource resource) { }

    @BeforeEach
    void begin() throws IOException {
        group = new Group(directory, 2);
        group.configure(adapter);
    }

    @AfterEach
    void end() {
        completer.stop(adapter);
        closeConnections();
        group.close();
        log.close();
    }

    private void closeConnections() {
        for (XAConnection connection : connections) {
            try {
                connection.close();
            } catch (JMSException broken) {
                // by the test
            }
        }
    }

    private void startServer(boolean payara) {
        gate = new CrashRecoveryGate(Optional.of(directory), payara, new Properties());
        completer = new BranchCompleter(new HostServer(directory.resolve("transactions"), !payara), gate);
        completer.start(adapter);
    }

    private void crashAndRestart(boolean payara) throws IOException {
        closeConnections();
        Path kept = Files.createDirectory(directory.resolve("kept"));
        moveMarkers(directory, kept);
        completer.stop(adapter);
        moveMarkers(kept, directory);
        startServer(payara);
    }

    private static void moveMarkers(Path from, Path to) throws IOException {
        try (DirectoryStream<Path> markers = Files.newDirectoryStream(from, "*.active")) {
            for (Path marker : markers) {
                Files.move(marker, to.resolve(marker.getFileName()));
            }
        }
    }

    private ConnectionSettings settings() {
        return ConnectionSettings.of(adapter, null);
    }

    private XAConnection connect() throws JMSException {
        XAConnection connection = new MqConnections(settings()).xaConnection();
        connections.add(connection);
        return connection;
    }

    private XAResource wrap(XAConnection connection, XASession session) {
        return new BranchGuard(completer, settings(), connection, "test").wrap(session.getXAResource());
    }

    private Prepared prepare() throws JMSException, XAException {
        XAConnection connection = connect();
        XASession session = connection.createXASession();
        Prepared branch = new Prepared(TestXid.next(), wrap(connection, session));
        branch.resource().start(branch.xid(), XAResource.TMNOFLAGS);
        session.createProducer(session.createQueue("Q1")).send(session.createTextMessage("reply"));
        branch.resource().end(branch.xid(), XAResource.TMSUCCESS);
        branch.resource().prepare(branch.xid());
        return branch;
    }

    private Prepared prepareOn(int member) throws JMSException, XAException {
        group.down(3 - member);
        Prepared branch = prepare();
        group.up(3 - member);
        return branch;
    }

    /** What Payara does with each pool. */
    private XAResource poolResource() throws JMSException {
        XAConnection connection = gate.connect(settings(), this::connect, MqConnections::queueManagerId);
        return wrap(connection, connection.createXASession());
    }

    private long committed(int member) {
        return group.member(member).queue("Q1").browse().stream().filter(message -> message.available()).count();
    }

    private void awaitWarning(String marker) {
        await().until(() ->
                log.lines().stream().anyMatch(line -> line.startsWith("BSTP0441W") && line.contains(marker)));
    }

    private static <T> FutureTask<T> inBackground(Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task).start();
        return task;
    }

    @Test
    void anInterruptedCommitReachesTheSecondMemberAlthoughTheFirstIsBack() throws Exception {
        startServer(true);
        Prepared branch = prepareOn(2);
        group.down(2);
        connect(); // the first member is now the one that worked last
        branch.resource().commit(branch.xid(), false);
        crashAndRestart(true);
        group.up(2);

        await().until(() -> completer.status().getPendingBranches().isEmpty());
        assertThat(committed(2)).isOne();
    }

    @ParameterizedTest(name = "down again at the scan: {0}")
    @ValueSource(strings = {"", "1", "2", "12"})
    void payarasOnePoolRecoversBothMembersAndWaitsOnlyWhileItConnects(String downAgain) throws Exception {
        startServer(true);
        Prepared first = prepareOn(1);
        Prepared second = prepareOn(2);
        crashAndRestart(true);
        group.down(2);

        FutureTask<XAResource> connecting = inBackground(this::poolResource);
        awaitWarning("QM2.active");
        assertThat(connecting).isNotDone();
        group.up(2);
        XAResource pool = connecting.get();
        downAgain.chars().map(Character::getNumericValue).forEach(group::down);

        // the markers stay until the thread that scanned has ended
        assertThat(inBackground(() -> pool.recover(XAResource.TMSTARTRSCAN)).get()).extracting(BranchId::of)
                .containsExactly(BranchId.of(first.xid()), BranchId.of(second.xid()));
        pool.rollback(first.xid());
        group.down(2); // Payara would not repeat a commit
        pool.commit(second.xid(), false);
        group.up(1);
        group.up(2);

        await().until(() -> committed(2) == 1 && completer.status().getPendingBranches().isEmpty());
        assertThat(group.depth(1, "Q1")).isZero();
        completer.stop(adapter);
        assertThat(directory).isDirectoryNotContaining("glob:**.active");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void otherServersGetNoListThatLacksAMember(boolean throughAPort) throws Exception {
        startServer(false);
        Prepared branch = prepareOn(2);
        crashAndRestart(false);
        group.down(2);
        XAResource recovery = throughAPort ? new RecoveryResource(completer, settings()) : poolResource();

        assertThatThrownBy(() -> recovery.recover(XAResource.TMSTARTRSCAN))
                .hasFieldOrPropertyWithValue("errorCode", XAException.XAER_RMFAIL);
        awaitWarning("QM2.active");
        group.up(2);
        assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).hasSize(1);
        recovery.commit(branch.xid(), false);
        assertThat(committed(2)).isOne();

        assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).isEmpty();
        group.down(2);
        assertThat(recovery.recover(XAResource.TMSTARTRSCAN)).isEmpty();
    }

    @Test
    void anEmptyMarkerOfAnEarlierVersionHoldsRecoveryUntilAMemberAnswers() throws Exception {
        startServer(true);
        Prepared branch = prepareOn(2);
        Files.write(directory.resolve("QM2.active"), new byte[0]);
        crashAndRestart(true);
        group.down(1);
        group.down(2);

        FutureTask<XAResource> pool = inBackground(this::poolResource);
        awaitWarning("QM2.active");
        group.up(2);
        assertThat(pool.get().recover(XAResource.TMSTARTRSCAN)).extracting(BranchId::of)
                .containsExactly(BranchId.of(branch.xid()));
    }

    @Test
    void aQueueManagerIsWaitedForWhateverTheFormOfItsQmid() throws Exception {
        try (Wire other = new Wire(group.member(1).port())) {
            other.replace("QM1_2", "QM1.D");
            adapter.setCcdtURL(null);
            adapter.setConnectionNameList("127.0.0.1(" + other.port() + ")");
            adapter.setChannel("APP");
            adapter.setQueueManager("QM1");
            startServer(true);
            prepare();
            assertThat(MqConnections.queueManagerId(connections.get(0))).startsWith("QM1.D");
            crashAndRestart(true);
            group.down(1);

            FutureTask<XAResource> pool = inBackground(this::poolResource);
            awaitWarning(".active");
            group.up(1);

            assertThat(pool.get().recover(XAResource.TMSTARTRSCAN)).hasSize(1);
        }
    }

    /** The stand-in for z/OS is one address that leads to either queue manager, and blanks the name asked for. */
    @Test
    void anyMemberOfAQueueSharingGroupStandsInForAnother() throws Exception {
        try (Wire shared = new Wire(group.member(1).port())) {
            shared.replace("QSG1", "    ");
            adapter.setCcdtURL(null);
            adapter.setConnectionNameList("127.0.0.1(" + shared.port() + ")");
            adapter.setChannel("APP");
            adapter.setQueueManager("QSG1");
            startServer(true);
            prepare();
            String first = MqConnections.queueManagerId(connections.get(0));
            crashAndRestart(true);
            group.down(1);

            FutureTask<XAResource> pool = inBackground(this::poolResource);
            awaitWarning("QM1.active");
            shared.redirect(group.member(2).port());

            assertThat(pool.get().recover(XAResource.TMSTARTRSCAN)).isEmpty();
            new MqConnections(settings()).baseConnection(first).disconnect();
            Decision decision = new Decision(BranchId.of(TestXid.next()), Decision.Outcome.COMMIT, first,
                    settings().toString(), "test", Instant.now());
            try (XAConnection completing = completer.routes().connect(decision)) {
                assertThat(MqConnections.queueManagerId(completing)).startsWith("QM2");
            }
            completer.stop(adapter);
            assertThat(directory).isDirectoryNotContaining("glob:**.active");
        }
    }

    @ParameterizedTest(name = "the second is given up: {0}")
    @ValueSource(booleans = {false, true})
    void theNodeIdIsJudgedOnlyByAListOfAllMembers(boolean givenUp) throws Exception {
        startServer(true);
        Set<BranchId> both = Set.of(BranchId.of(prepareOn(1).xid()), BranchId.of(prepareOn(2).xid()));
        crashAndRestart(true);
        if (givenUp) {
            group.down(2);
            Files.delete(directory.resolve("QM2.active"));
        }

        XAConnection pool = gate.connect(settings(), this::connect, MqConnections::queueManagerId);

        assertThat(gate.listedAhead(settings(), MqConnections.queueManagerId(pool)))
                .isEqualTo(givenUp ? Optional.empty() : Optional.of(both));
    }
}
