// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.connector.authority.Grantee;
import io.github.backstop.dlq.ClientLocale;
import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.requeue.QueueInquiry;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import picocli.CommandLine;

/**
 * Runs doctor's probes on the objects of acceptance.mqsc, and the scenarios that need more than doctor's two queues.
 * It is an ordinary client, and sends no command to the queue manager.
 */
public final class AcceptanceSuite {
    private static final Logger PORTS = Logger.getLogger("io.github.backstop");

    private final SuiteSettings settings;
    private final SuiteReport report;
    private final Grantee grantee;
    private final Map<String, String> connection;

    private AcceptanceSuite(SuiteSettings settings, SuiteReport report) {
        this.settings = settings;
        this.report = report;
        connection = new HashMap<>(settings.connection());
        connection.remove("clientId"); // only one connection may have it
        grantee = new AuthorityOptions().grantee(connection.getOrDefault("userName", ""));
    }

    /** Takes the report's file. Exits with 1 unless the suite passes, and with 2 for a wrong setting. */
    public static void main(String[] arguments) throws InterruptedException {
        System.setProperty("com.ibm.msg.client.commonservices.log.status", "OFF");
        MQException.log = null;
        ClientLocale.useEnglishCaseRules();
        PORTS.setLevel(Level.OFF); // they log each staged failure
        try {
            Path file = Path.of(arguments[0]);
            Files.deleteIfExists(file); // an interrupted run must not leave an earlier result
            SuiteSettings settings = SuiteSettings.of(System.getenv());
            SuiteReport report = new SuiteReport(settings.connection());
            new AcceptanceSuite(settings, report).run(
                    Optional.of(System.getProperty("ibm.rar", "")).filter(rar -> !rar.isEmpty()).map(Path::of));
            report.write(file);
            System.exit(report.hasPassed() ? 0 : 1);
        } catch (IllegalArgumentException | IOException e) {
            System.err.println("The acceptance suite cannot run: " + e.getMessage());
            System.exit(2);
        }
    }

    private void run(Optional<Path> adapter) throws IOException, InterruptedException {
        if (adapter.isPresent()) {
            report.describe(adapter.get());
        }
        try (Scratch scratch = connect()) {
            report.describe(scratch.manager());
            Acceptance probes = prepare(scratch);
            if (!report.hasPassed()) {
                return;
            }
            String deadLetterQueue = DeadLetterProbe.queue(scratch);
            probes.run();
            report.require(on("EXCLUSIVE", scratch).play("standby", StandbyScenario::play,
                    "run a port that must keep the order on one server only"));
            subscriptions(onTopic(scratch));
            report.require(scratch.play("MQRFH2 in a move", HeaderScenario::play,
                    "check PROPCTL of the queues, and any exit that changes messages"));
            batches(scratch);
            deadLetters(on("NO.BOQ", scratch), deadLetterQueue);
            if (adapter.isPresent()) {
                behind(adapter.get(), scratch);
            }
        } catch (MQException e) {
            report.require(Finding.error("the remaining probes", Finding.NOT_TRIED + MqFailure.advised(e).whole()
                    + (e.getReason() == CMQC.MQRC_UNKNOWN_OBJECT_NAME ? ". Apply acceptance.mqsc, which defines "
                            + settings : "")));
        }
    }

    private Scratch connect() throws MQException {
        MQQueueManager manager = new MqConnector(connection).baseConnection();
        return new Scratch(manager, QueueInquiry.identifier(manager), connection, options("IN"), System.out::println);
    }

    /** Clears up after an interrupted run, and reports each queue that is unfit or in use. */
    private Acceptance prepare(Scratch scratch) throws MQException {
        MQQueueManager manager = scratch.manager();
        AuthorityChecks authorities = new AuthorityChecks(manager, grantee, new AuthorityOptions(), report::require);
        Acceptance probes = new Acceptance(scratch.options(), grantee, report::require, scratch.operator());
        SubscriptionScenario.removeLeftovers(onTopic(scratch));
        probes.checkQueues(manager, connection, authorities);
        for (Scratch other : List.of(on("EXCLUSIVE", scratch), on("NO.BOQ", scratch))) {
            ScratchBranch.rollBackLeftovers(other);
            QueueAttributes queue = QueueAttributes.read(manager, other.input());
            new ScratchQueues(manager, authorities).reclaim(queue).ifPresent(report::require);
            if (!queue.backoutQueue().startsWith(settings.queue(""))) {
                report.require(Finding.error(ScratchQueues.SUBJECT, queue.name() + " has a BOQNAME outside " + settings
                        + ". Apply acceptance.mqsc"));
            }
        }
        return probes;
    }

    private void batches(Scratch scratch) throws MQException, InterruptedException {
        report.require(scratch.play("read ahead", BatchScenarios::readAhead,
                "set DEFREADA(DISABLED) on the backout, dead-letter and trash queues"));
        String avoidance = "give the backout, dead-letter and trash queues a BOQNAME, which prevents batches";
        report.require(scratch.play("move in a batch", BatchScenarios::batch, avoidance));
        report.require(scratch.play("refusal in a batch", BatchScenarios::refusal, avoidance));
    }

    private void subscriptions(Scratch topic) throws MQException, InterruptedException {
        String avoidance = "apply acceptance.mqsc and try again, or " + ProbedFeature.TOPICS.avoidance();
        report.require(topic.play("question about a subscription", InquiryScenario::play,
                "give each new topic or selector a new subscriptionName"));
        try {
            ScratchBranch.rollBackLeftovers(topic);
            List<String> grants = SuiteSubscriptions.missingGrants(topic, grantee);
            if (!grants.isEmpty()) {
                report.require(Finding.error("subscriptions", "the user has no grant on the queues of the suite's two "
                        + "subscriptions, which stay. Grant this, and run again", grants.toArray(String[]::new)));
                return;
            }
            managedQueues(topic, avoidance);
            SuiteSubscriptions.removeAll(topic);
        } catch (JMSException | ProbeFailure e) {
            report.require(Finding.error("subscriptions", Probe.advise(Probe.describe(e), avoidance)));
        }
    }

    private void managedQueues(Scratch topic, String avoidance) throws MQException, InterruptedException {
        report.require(topic.play("name of a subscription's queue", ManagedQueueScenarios::name, avoidance));
        report.require(topic.play("put to a subscription's queue", ManagedQueueScenarios::put, avoidance));
        report.require(topic.play("get beside a subscriber", ManagedQueueScenarios::get, avoidance));
        report.require(topic.play("resend to a subscription", SubscriptionScenario::play, avoidance));
    }

    /** A queue manager has only one DEADQ, and outside the prefix a handler or an alert may watch it. */
    private void deadLetters(Scratch queues, String deadLetterQueue) throws MQException, InterruptedException {
        if (!deadLetterQueue.startsWith(settings.prefix())) {
            report.note(Finding.warning("dead letter", Finding.NOT_TRIED + "DEADQ('" + deadLetterQueue + "') does not "
                    + "begin with " + settings.prefix() + ", so it is left to doctor --probe dead-letter"));
            return;
        }
        for (Map.Entry<String, String> consumer : List.of(Map.entry("engine", "IBM"), Map.entry("engine", "BACKSTOP"),
                Map.entry("nonASFTimeout", "500"))) {
            report.require(queues.play("dead letter, " + consumer, scratch -> DeadLetterProbe.play(scratch,
                    settings.queue("MISSING"), Map.ofEntries(consumer, Map.entry("maximumRetries", "4"))),
                    ProbedFeature.DEAD_LETTERS.avoidance()));
        }
    }

    private void behind(Path adapter, Scratch scratch) throws MQException, IOException, InterruptedException {
        new AdapterAcceptance(adapter, scratch, found -> {
            // the path may name the user's home
            Finding finding = new Finding(found.status(), found.subject(),
                    found.text().replace(adapter.toString(), adapter.getFileName().toString()), found.mqsc());
            if (finding.status() == Finding.Status.WARNING && !finding.isUntried()) {
                report.note(finding);
            } else {
                report.require(finding);
            }
        }).run();
    }

    private Scratch on(String input, Scratch scratch) {
        return new Scratch(scratch.manager(), scratch.queueManagerId(), connection, options(input), scratch.operator());
    }

    private Scratch onTopic(Scratch scratch) {
        ScratchOptions options = CommandLine.populateCommand(new ScratchOptions(), "--scratch-topic="
                + settings.queue("TOPIC"), "--scratch=" + scratch.input() + "," + scratch.backout());
        return new Scratch(scratch.manager(), scratch.queueManagerId(), connection, options, scratch.operator());
    }

    private ScratchOptions options(String input) {
        return CommandLine.populateCommand(new ScratchOptions(),
                "--scratch=" + settings.queue(input) + "," + settings.queue("BOQ"));
    }
}
