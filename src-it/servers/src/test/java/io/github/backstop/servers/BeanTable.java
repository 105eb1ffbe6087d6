// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.servers.BeanCell.Fault;
import io.github.backstop.testing.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;

/** Runs in one start of a server: the sequences, the cells' bad messages, and one outage for all. */
record BeanTable(List<BeanCell> cells, ChaosDatabase database, ClientQueues queues, ServerPorts ports,
                 BeanLedger ledger) {

    static void run(BeanServer product, BeanApplication application, int sequencesPerPort) throws Exception {
        assertThat(application.cells().size() + application.sequencePorts().size()).isPositive();
        List<BeanCell> cells = application.cells();
        List<SequencePort> sequencePorts = application.sequencePorts();
        Path store = Files.createTempDirectory(Path.of(System.getProperty("servers.target")), "store");
        EmbeddedQueueManager.Builder queueManager = EmbeddedQueueManager.named("QM1").port(FreePorts.one())
                .store(store).mqsc(application.mqsc());
        BeanServer.Additions additions = new BeanServer.Additions(FreePorts.one(), FurtherPools.of(product),
                application.jpa(product));
        try (ChaosDatabase database = new ChaosDatabase();
                ClientQueues queues = new ClientQueues("QM1", queueManager.start());
                ServerProcess server = product.start(application.archive(product), application.ports(), queues.port(),
                        database.port(), additions);
                ServerPorts ports = ServerPorts.of(server.java())) {
            boolean lacksName = product == BeanServer.PAYARA_CHANGED;
            assertThat(server.output().contains("BSTP2100W")).as("a private name is missing").isEqualTo(lacksName);
            SequenceRun sequences = new SequenceRun(product, database, queues, ports, server);
            List<String> violations = new ArrayList<>(sequences.play(sequencePorts, sequencesPerPort));
            if (product.isPayara() && !lacksName) {
                new KeptObjects(queues, additions.httpPort()).verify();
                violations.addAll(new SeveralSessions(queues, server).play());
            }
            AfterCommitSends afterCommit = new AfterCommitSends(product, queues);
            violations.addAll(afterCommit.play());
            violations.addAll(sequences.countConnections(sequencePorts));
            violations.addAll(afterCommit.playWithFullPools());
            BeanLedger ledger = new BeanLedger(queues, ports, server);
            if (!cells.isEmpty()) {
                new BeanTable(cells, database, queues, ports, ledger).play();
            }
            violations.addAll(ledger.violations());
            violations.addAll(sequences.restartQueueManager(sequencePorts, queueManager::start));

            assertThat(violations).withFailMessage(() -> String.join("\n", violations)).isEmpty();
            assertThat(database.inDoubt()).isEmpty();
            assertThat(database.query("select query from pg_stat_activity where state like 'idle in%'"))
                    .as("open transactions").isEmpty();
            assertThat(server.output().lines().filter(line -> line.contains("BSTP6201W")))
                    .as("transactions that the server has not ended").isEmpty();
            assertThat(server.output().lines().filter(line -> line.contains("IJ000315")))
                    .as("handles that have outlasted their transaction on WildFly").isEmpty();
            assertThat(server.output().contains("BSTP2800W") || cells.stream().noneMatch(BeanCell::batches))
                    .as("batches have formed").isTrue();
        }
    }

    private void play() throws SQLException {
        database.execute("""
                create table customer (id text primary key);
                create table invoice (id text primary key, body text,
                    customer text references customer deferrable initially deferred);
                insert into customer values ('known');
                insert into invoice values ('taken', '', 'known')""");
        cells.forEach(cell -> queues.send(cell.name(), List.of(cell.firstMessage())));
        awaitEach(cells, "its first commit", cell -> port(cell).number("Committed") == 1);
        assertThat(ledger.violations()).isEmpty();

        playSideBySide(with(Fault.BAD, Fault.COMMIT));
        // While Payara's pool grows, it can give the connection that one cell has just ended to another, unvalidated.
        with(Fault.FATAL).forEach(cell -> playSideBySide(List.of(cell)));
        playOutage(with(Fault.OUTAGE));

        List<String> rows = database.query("select body from invoice");
        cells.forEach(cell -> ledger.judgeAtEnd(cell, rows));
    }

    private List<BeanCell> with(Fault... faults) {
        return cells.stream().filter(cell -> List.of(faults).contains(cell.fault())).toList();
    }

    private void playSideBySide(List<BeanCell> poisoned) {
        poisoned.forEach(cell -> queues.send(cell.name(), cell.messages()));
        awaitEach(poisoned, "an empty queue", this::isDone);
    }

    private void playOutage(List<BeanCell> quiet) throws SQLException {
        database.stop("fast");
        try {
            quiet.forEach(cell -> queues.send(cell.name(), cell.messages()));
            Map<BeanCell, Instant> firstFailures = new HashMap<>();
            awaitEach(quiet, "a retry long after retryFor", cell -> {
                if (port(cell).number("RolledBack") < cell.messages().size()) {
                    return false;
                }
                Instant last = Instant.parse(port(cell).text("LastFailureTime"));
                Instant first = firstFailures.computeIfAbsent(cell, any -> last);
                return last.isAfter(first.plus(BeanCell.RETRY_FOR.multipliedBy(2))) || isDone(cell);
            });
            quiet.forEach(ledger::judgeDuringOutage);
        } finally {
            database.start();
        }
        awaitEach(quiet, "an empty queue", this::isDone);
    }

    private boolean isDone(BeanCell cell) {
        return queues.depth(cell.name()) == 0 && port(cell).number("ActiveSessions") == 0
                && port(cell).text("Condition").equals("STARTED");
    }

    /** A cell that is stuck must not hide the results of the others. */
    private void awaitEach(List<BeanCell> some, String what, Predicate<BeanCell> condition) {
        List<BeanCell> open = new ArrayList<>(some);
        try {
            await().pollInSameThread().pollInterval(Duration.ofMillis(300)).until(() -> {
                open.removeIf(condition);
                return open.isEmpty();
            });
        } catch (ConditionTimeoutException stuck) {
            open.forEach(cell -> ledger.require(cell, false, "waited in vain for " + what, port(cell).state()));
        }
    }

    private ServerPort port(BeanCell cell) {
        return ports.port(cell.name());
    }
}
