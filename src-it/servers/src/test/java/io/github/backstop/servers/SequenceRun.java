// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Recorder;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.servers.sequences.Pool;
import io.github.backstop.servers.sequences.Sender;
import io.github.backstop.servers.sequences.Sequence;
import io.github.backstop.servers.sequences.Work;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.awaitility.core.ConditionTimeoutException;

/** Plays generated sequences on the table's server. The ports take turns, because they share pools of default size. */
record SequenceRun(BeanServer product, ChaosDatabase database, ClientQueues queues, ServerPorts ports,
                   ServerProcess server) {

    private static final long SEED = Long.getLong("beans.seed", 1);
    /** Liberty's default, which is the largest. */
    private static final int POOL_SIZE = 50;
    private static final int TOKENS = 1000;

    /** Returns what is wrong. */
    List<String> play(List<SequencePort> chosen, int randomPerPort) throws SQLException {
        database.execute("create table entry (body text)");
        queues.mqsc("DEFINE QLOCAL(" + Sender.REPLIES + ") MAXDEPTH(999999)");
        queues.mqsc("DEFINE QLOCAL(" + Sender.TOKENS + ") MAXDEPTH(999999)");
        int tokens = TOKENS + randomPerPort * chosen.size();
        queues.send(Sender.TOKENS, Collections.nCopies(tokens, "token"));
        List<String> violations = new ArrayList<>();
        for (SequencePort port : chosen) {
            violations.addAll(play(port, SequenceGenerator.generate(port, SEED, randomPerPort, POOL_SIZE)));
        }
        long read = queues.texts(Sender.REPLIES).stream().filter(reply -> reply.endsWith(Work.READER.name())).count();
        int taken = tokens - queues.depth(Sender.TOKENS);
        if (taken != read) {
            violations.add(taken + " tokens were taken for " + read + " replies");
        }
        return violations;
    }

    /** Returns what is wrong. A connection that a pool has freed twice would serve two sessions. */
    List<String> countConnections(List<SequencePort> chosen) throws SQLException {
        List<String> violations = new ArrayList<>();
        Set<Pool> counted = EnumSet.noneOf(Pool.class);
        for (SequencePort port : chosen) {
            if (!counted.add(port.pool())) {
                continue;
            }
            Recorder recorder = queues.recorder().start();
            violations.addAll(play(port, List.of(SequenceGenerator.wholePool(port, product.poolSize()))));
            long found = recorder.stop().calls(SequenceRun::isReply).stream()
                    .map(RecordedCall::connection).distinct().count();
            if (found != product.poolSize()) {
                violations.add("the pool " + port.pool() + " has " + found + " connections");
            }
        }
        return violations;
    }

    private static boolean isReply(RecordedCall call) {
        return (call.verb() == Verb.MQPUT || call.verb() == Verb.MQPUT1) && call.object().equals(Sender.REPLIES);
    }

    /** Returns what is wrong. */
    List<String> restartQueueManager(List<SequencePort> chosen, Supplier<EmbeddedQueueManager> start)
            throws SQLException {
        List<String> violations = new ArrayList<>();
        for (SequencePort port : chosen) {
            violations.addAll(play(port, SequenceGenerator.keptSessions(port, "before")));
        }
        queues.restart(start);
        for (SequencePort port : chosen) {
            Recorder recorder = queues.recorder().start();
            violations.addAll(play(port, SequenceGenerator.keptSessions(port, "after")));
            // this test's own put is one
            if (port.pool() == Pool.LOCAL && recorder.calls(Verb.MQCMIT).size() <= 1) {
                violations.add(port + " has had no local transaction");
            }
        }
        return violations;
    }

    private List<String> play(SequencePort port, List<Sequence> sequences) throws SQLException {
        queues.send(port.name(), sequences.stream().map(Sequence::text).toList());
        boolean emptied = awaitEmptyQueue(port);
        List<String> violations = judge(port, sequences);
        violations.forEach(System.out::println); // a port that gets stuck later must not hide them
        assertThat(emptied).withFailMessage(() -> port + " is stuck: " + ports.port(port.name()).text("LastFailure"))
                .isTrue();
        return violations;
    }

    /** Waits for as long as the port makes progress. */
    private boolean awaitEmptyQueue(SequencePort port) {
        try {
            for (int left = queues.depth(port.name()); left > 0; left = queues.depth(port.name())) {
                int before = left;
                await().until(() -> queues.depth(port.name()) < before);
            }
            await().until(() -> ports.port(port.name()).number("ActiveSessions") == 0);
            return true;
        } catch (ConditionTimeoutException stuck) {
            return false;
        }
    }

    private List<String> judge(SequencePort port, List<Sequence> sequences) throws SQLException {
        List<String> violations = new ArrayList<>();
        List<String> written = new ArrayList<>(queues.texts(Sender.REPLIES));
        if (queues.depth(Sender.REPLIES) != written.size()) {
            violations.add(port + " has left replies uncommitted");
        }
        written.addAll(database.query("select body from entry"));
        SequenceLedger ledger = new SequenceLedger(product, written, queues.texts(port + ".BOQ"), server.output());
        for (Sequence sequence : sequences) {
            List<String> wrong = ledger.judge(port, sequence);
            if (!wrong.isEmpty()) {
                violations.add(sequence.text() + ": " + wrong);
            }
        }
        return violations;
    }
}
