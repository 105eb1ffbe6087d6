// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.servers.ChaosFault.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.awaitility.core.ConditionTimeoutException;

/** Injects faults under load. After each one every port must deliver again without an operator. */
record ChaosRun(ChaosServer server, ChaosNetwork network, ChaosQueueManager queueManager, ChaosDatabase database,
                ChaosDatabaseNetwork databaseNetwork, RatingService service, ChaosLedger ledger) {
    /** Of each port in an outage: enough to use up any message's BOTHRESH and maximumRetries, beside four sessions. */
    private static final int FAILURES_IN_AN_OUTAGE = 10;

    interface Sender {
        void send() throws IOException, MQException;
    }

    /** Returns the ledger's totals. */
    String survive(List<ChaosFault> plan, Random random, Optional<ChaosRecoveryWait> recoveryWait) throws Exception {
        awaitPorts("the start");
        ChaosOrder order = new ChaosOrder(database);
        for (int i = 1; i <= plan.size(); i++) {
            ChaosFault fault = plan.get(i - 1);
            System.out.println(LocalTime.now() + " fault " + i + ": " + fault);
            if (fault.kind() == Kind.SILENCE) {
                shortenHeartbeat(order);
            }
            order.begins(fault);
            if (fault.breaksService()) {
                new ChaosServiceOutage(this, i).play(fault.kind());
            } else if (fault.needsSecondDatabase()) {
                recoveryWait.orElseThrow().play(this, i);
            } else if (fault.isCommand()) {
                command(i, fault.kind());
            } else if (fault.stopsDatabase()) {
                restartDatabase(i, fault.kind());
            } else {
                inject(i, fault, random.nextInt(fault.step() == ChaosNetwork.Step.ROLLBACK ? 3 : 24));
            }
            awaitPorts("fault " + i + ", " + fault);
        }
        // a message in a running transaction is on no queue yet; waiting cures neither a loss nor a duplicate
        await().pollInSameThread().pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    assertThat(ledger.sendPastPoison()).as("poison still waits").isFalse();
                    ledger.check();
                });
        if (recoveryWait.isPresent()) {
            recoveryWait.get().check();
        }
        assertThat(network.directQueues()).as("ports that met a backlog").containsAll(server.ports().direct());
        if (plan.stream().anyMatch(fault -> fault.kind() == Kind.SERVER_KILL_AND_OUTAGE)) {
            checkHalt();
        }
        return ledger.check() + (server.ports().isTimed() ? "; " + order.check() : "");
    }

    /** Only a silence gets a short heartbeat: with it, any stall of the machine would be a further fault. */
    private void shortenHeartbeat(ChaosOrder order) throws Exception {
        order.begins(new ChaosFault(Kind.CUT_ALL, ChaosNetwork.Step.START, false));
        queueManager.heartbeat(2);
        network.cut(); // a connection keeps the interval that it began with
        awaitPorts("a new heartbeat");
    }

    private void checkHalt() throws Exception {
        try (ServerPorts ports = ServerPorts.of(server.process.java())) {
            await().untilAsserted(() -> assertThat(ports.port("HALT").text("Reason"))
                    .contains("ID:", "stopBeforeDelivery"));
        }
        assertThat(signal("HALT")).as("the bean does not see the message again").doesNotExist();
        assertThat(eventually(() -> queueManager.texts("HALT").size() == 1)).as("the message stays").isTrue();
    }

    private void command(int number, Kind kind) throws Exception {
        occupyBean("LINGER");
        FutureTask<Void> command = new FutureTask<>(() -> {
            switch (kind) {
                case REDEPLOY -> server.redeploy();
                case ADAPTER_RESTART -> server.restartAdapter("fault" + number);
                default -> server.endBy(server::stop);
            }
            return null;
        });
        new Thread(command).start();
        feedUntil(number, command::isDone);
        command.get();
        if (kind == Kind.SERVER_STOP) {
            restartAfterStop();
        }
        checkSlowDelivery(kind);
    }

    private void restartAfterStop() throws Exception {
        assertThat(server.lastLog()).as("all ports stop together")
                .containsPattern("BSTP1801I .* ports " + String.join(", ", server.ports().all())
                        + ";[\\s\\S]*BSTP1802I");
        server.restart();
    }

    /** Its queue has BOTHRESH(1), so a single rollback would move it. */
    private void checkSlowDelivery(Kind kind) throws Exception {
        assertThat(queueManager.texts("LINGER")).as("the delivery in flight at %s has committed", kind).isEmpty();
        assertThat(queueManager.texts("LINGER.BACKOUT")).as("%s has moved nothing", kind).isEmpty();
        Files.delete(signal("LINGER"));
    }

    /** Stops it while four transactions are in their two-phase commit, and the others wherever they happen to be. */
    private void restartDatabase(int number, Kind kind) throws Exception {
        holdCommits(number);
        if (kind == Kind.POWER_LOSS) {
            losePower();
            return;
        }
        database.stop(kind == Kind.DATABASE_CRASH ? "immediate" : "fast");
        sitOut(number);
        if (kind == Kind.DATABASE_RESTART_AND_SERVER_KILL) {
            server.kill();
            network.cut();
            database.start();
            server.restart();
        } else {
            database.start();
        }
    }

    void holdCommits(int number) throws Exception {
        databaseNetwork.holdCommits();
        ledger.feedAll(number); // retries take only half of a port's sessions
        feedUntil(number, databaseNetwork::isHolding);
    }

    private void losePower() throws Exception {
        server.kill();
        network.cut();
        database.stop("immediate");
        CompletableFuture<Void> restart = restartUntilRecovery("BSTP2816W");
        database.start();
        restart.join();
    }

    /** Returns when recovery has logged that it waits, or has gone on. */
    private CompletableFuture<Void> restartUntilRecovery(String waiting) {
        CompletableFuture<Void> restart = CompletableFuture.runAsync(server::restart);
        await().pollInterval(Duration.ofMillis(500)).atMost(Duration.ofMinutes(6))
                .until(() -> server.logged(waiting) > 0 || (restart.isDone() && server.hasTriedRecovery()));
        return restart;
    }

    /** Keeps the queues filled until every port has failed often. */
    private void sitOut(int number) {
        sitOut(number, () -> ledger.feed(number));
    }

    void sitOut(int number, Sender sender) {
        try (ServerPorts ports = ServerPorts.of(server.process.java())) {
            Map<String, Long> before = inputs().stream()
                    .collect(toMap(name -> name, name -> ports.port(name).number("RolledBack")));
            assertThat(eventually(() -> {
                sender.send();
                return inputs().stream().allMatch(name ->
                        ports.port(name).number("RolledBack") >= before.get(name) + FAILURES_IN_AN_OUTAGE);
            })).as("every port fails often in fault %d", number).isTrue();
        }
    }

    List<String> inputs() {
        return server.ports().inputs();
    }

    private Path signal(String queue) {
        return server.site.directory().resolve(queue + ".busy");
    }

    private void occupyBean(String queue) throws Exception {
        queueManager.put(queue, signal(queue).toString(), new byte[CMQC.MQ_MSG_ID_LENGTH]);
        queueManager.commit();
        await().until(() -> Files.exists(signal(queue)));
    }

    private void inject(int number, ChaosFault fault, int skip) throws Exception {
        if (fault.kind() == Kind.SERVER_KILL_AND_OUTAGE) {
            occupyBean("HALT");
        } else if (fault.kind() == Kind.SERVER_SIGTERM) {
            occupyBean("LINGER");
        }
        try (ChaosNetwork.Trap trap = network.hold(fault.step(), fault.reply(), skip)) {
            feedUntil(number, trap::isHolding);
            switch (fault.kind()) {
                case CUT -> trap.cutItsSocket();
                case CUT_ALL -> network.cut();
                case SILENCE -> {
                    network.silence();
                    queueManager.heartbeat(300);
                }
                case QUEUE_MANAGER_SIGTERM -> queueManager.quiesce();
                case QUEUE_MANAGER_KILL -> queueManager.kill();
                case SERVER_KILL -> {
                    server.kill();
                    network.cut();
                    server.restart();
                }
                case BOTH_KILLED -> killBoth();
                case SERVER_KILL_AND_OUTAGE -> restartServerFirst();
                case REPLY_QUEUE_FULL -> queueManager.limitDepth("REPLIES", 1);
                case SERVER_SIGTERM -> server.endBy(() -> {
                    server.process.java().destroy();
                    await().until(() -> server.logged("BSTP1801I the server is stopping") > 0);
                    trap.release();
                });
                default -> throw new IllegalArgumentException(fault.toString());
            }
        }
        mend(number, fault.kind());
    }

    private void mend(int number, Kind kind) throws Exception {
        if (kind == Kind.QUEUE_MANAGER_SIGTERM || kind == Kind.QUEUE_MANAGER_KILL) {
            queueManager.start();
        } else if (kind == Kind.REPLY_QUEUE_FULL) {
            sitOut(number);
            queueManager.limitDepth("REPLIES", ChaosQueueManager.ROOMY);
        } else if (kind == Kind.SERVER_SIGTERM) {
            restartAfterStop();
            checkSlowDelivery(kind);
        }
    }

    private void killBoth() throws Exception {
        try (ServerPorts ports = ServerPorts.of(server.process.java())) {
            queueManager.kill();
            network.cut();
            // let the interrupted transactions return, so that a server which forgets them has done so
            eventually(() -> inputs().stream()
                    .allMatch(name -> ports.port(name).number("ActiveSessions") == 0));
        }
        server.kill();
        queueManager.start();
        server.restart();
    }

    private void restartServerFirst() throws Exception {
        server.endBy(() -> assertThat(signal("HALT").toFile().delete()).isTrue());
        network.cut();
        assertThat(eventually(() -> !queueManager.texts("HALT").isEmpty())).as("it is backed out").isTrue();
        queueManager.kill();
        CompletableFuture<Void> restart = restartUntilRecovery("BSTP0441W");
        if (server.logged("BSTP0441W") == 0) {
            queueManager.start();
        } else { // Payara scans only once, so break that too
            try (ChaosNetwork.Trap scan = network.hold(ChaosNetwork.Step.RECOVER, false, 0)) {
                queueManager.start();
                await().until(scan::isHolding);
                scan.cutItsSocket();
            }
        }
        restart.join();
    }

    void feedUntil(int fault, Callable<Boolean> done) throws Exception {
        boolean tookPlace = eventually(() -> {
            if (done.call()) {
                return true;
            }
            ledger.feed(fault);
            return false;
        });
        if (!tookPlace && !server.process.hasEnded()) {
            server.dumpThreads(server.process.java());
        }
        assertThat(tookPlace).as("fault %d takes place", fault).isTrue();
    }

    private void awaitPorts(String after) throws Exception {
        if (eventually(ledger.everyPortBooksAgain())) {
            return;
        }
        ProcessHandle java = server.process.java();
        server.dumpThreads(java);
        try (ServerPorts ports = ServerPorts.of(java)) {
            throw new AssertionError("a port delivers nothing after " + after + ": " + inputs()
                    .stream().map(ports::port).map(port -> port + " " + port.state() + " " + port.text("Reason"))
                    .toList() + "; " + ledger.unfinished());
        }
    }

    static boolean eventually(Callable<Boolean> condition) {
        try {
            await().pollInSameThread().until(condition);
            return true;
        } catch (ConditionTimeoutException never) {
            return false;
        }
    }
}
