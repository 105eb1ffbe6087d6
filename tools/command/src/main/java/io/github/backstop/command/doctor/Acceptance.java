// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.ra.requeue.QueueInquiry;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs the probes on the scratch queues, each on empty queues, and collects their results. */
final class Acceptance {
    private final ScratchOptions options;
    private final Consumer<Finding> report;
    private final Map<Probe, Finding> results = new EnumMap<>(Probe.class);

    Acceptance(ScratchOptions options, Consumer<Finding> report) {
        this.options = options;
        this.report = report;
    }

    void run(MQQueueManager manager, Map<String, String> connection, AuthorityChecks authorities)
            throws MQException, IOException, InterruptedException {
        Map<String, String> properties = new HashMap<>(connection);
        properties.remove("clientId"); // the probes open several connections, and only one may have it
        Scratch scratch = new Scratch(manager, QueueInquiry.identifier(manager), properties, options.input(),
                options.backout(), options.timeout());
        // the ports log each staged failure, which would bury the findings
        Logger log = Logger.getLogger("io.github.backstop");
        Level level = log.getLevel();
        log.setLevel(Level.OFF);
        try {
            if (rollBackLeftover(scratch)) {
                scratch.messages().remove(scratch.input());
                report.accept(Finding.ok(ScratchQueues.SUBJECT, "rolled back the branch of an interrupted run"));
            }
            List<Finding> problems = new ScratchQueues(manager, authorities).problems(options.input(),
                    options.backout());
            problems.forEach(report);
            for (Probe probe : problems.isEmpty() ? options.probes() : List.<Probe>of()) {
                run(probe, scratch);
            }
        } finally {
            log.setLevel(level);
        }
    }

    private void run(Probe probe, Scratch scratch) throws MQException, IOException, InterruptedException {
        Finding finding = probe.run(scratch);
        results.put(probe, finding);
        report.accept(finding);
        if (finding.status() != Finding.Status.OK) {
            rollBackLeftover(scratch);
        }
        scratch.messages().remove(scratch.input());
        scratch.messages().remove(scratch.backout());
    }

    private static boolean rollBackLeftover(Scratch scratch) {
        try {
            return TransactionProbes.rollBackLeftover(scratch);
        } catch (JMSException noXa) {
            return false; // every probe that needs XA reports this
        }
    }

    Map<Probe, Finding> results() {
        return results;
    }
}
