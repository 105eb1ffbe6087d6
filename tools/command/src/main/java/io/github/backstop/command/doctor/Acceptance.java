// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.connector.authority.Grantee;
import io.github.backstop.ra.requeue.QueueInquiry;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs the probes on the scratch queues, each on empty queues, and collects their results. */
final class Acceptance {
    private final ScratchOptions options;
    private final Grantee grantee;
    private final Consumer<Finding> report;
    private final Map<Probe, Finding> results = new EnumMap<>(Probe.class);
    private final Consumer<String> operator;
    private Optional<Scratch> checked = Optional.empty();

    Acceptance(ScratchOptions options, Grantee grantee, Consumer<Finding> report, Consumer<String> operator) {
        this.options = options;
        this.grantee = grantee;
        this.report = report;
        this.operator = operator;
    }

    void checkQueues(MQQueueManager manager, Map<String, String> connection, AuthorityChecks authorities)
            throws MQException {
        Map<String, String> properties = new HashMap<>(connection);
        properties.remove("clientId"); // the probes open several connections, and only one may have it
        Scratch scratch = new Scratch(manager, QueueInquiry.identifier(manager), properties, options, operator);
        if (ScratchBranch.rollBackLeftovers(scratch)) {
            report.accept(Finding.ok(ScratchQueues.SUBJECT, "rolled back the branch of an interrupted run"));
        }
        List<Finding> problems = new ArrayList<>(
                new ScratchQueues(manager, authorities).problems(options.input(), options.backout()));
        if (options.topic().isPresent()) {
            new ScratchTopic(scratch, grantee).problem().ifPresent(problems::add);
        }
        problems.forEach(report);
        checked = problems.isEmpty() ? Optional.of(scratch) : Optional.empty();
    }

    /** Call it with no connection open, because one would keep the queue manager from ending for a failover. */
    void run() throws MQException, IOException, InterruptedException {
        // the ports log each staged failure, which would bury the findings
        Logger log = Logger.getLogger("io.github.backstop");
        Level level = log.getLevel();
        log.setLevel(Level.OFF);
        try {
            if (checked.isPresent() && options.adapter().isPresent()) {
                new AdapterAcceptance(options.adapter().orElseThrow(), checked.orElseThrow(), report).run();
                return;
            }
            for (Probe probe : checked.isPresent() ? options.probes() : List.<Probe>of()) {
                run(probe, checked.orElseThrow());
            }
        } finally {
            log.setLevel(level);
        }
    }

    private void run(Probe probe, Scratch queues) throws MQException, InterruptedException {
        Finding finding;
        try (Scratch scratch = queues.reconnect()) {
            finding = probe.run(scratch, grantee);
        }
        if (!finding.isUntried()) {
            results.put(probe, finding);
        }
        report.accept(finding);
        queues.cleanUp(finding);
    }

    Map<Probe, Finding> results() {
        return results;
    }
}
