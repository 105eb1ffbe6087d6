// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.cli.ExitCode;
import io.github.backstop.common.log.SafeText;
import io.github.backstop.connector.AddressStatus;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.dlq.MqConnectionOptions;
import io.github.backstop.ra.requeue.QueueInquiry;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.json.JSONObject;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks a queue manager as the port's user, with the adapter's own connector. */
@Command(name = "doctor", mixinStandardHelpOptions = true, description = {"Check a queue manager before go-live.",
    "Connect as the port will. Each finding comes with its MQSC. It uses no message of yours, and puts test "
        + "messages only with --scratch."})
public final class DoctorCommand implements Callable<Integer> {
    private final List<Finding> findings = new ArrayList<>();

    @Spec
    private CommandSpec spec;

    @Mixin
    private MqConnectionOptions connection;

    @Mixin
    private AuthorityOptions features;

    @Parameters(paramLabel = "QUEUE", description = "An input queue of a listener port.")
    private List<String> queues = new ArrayList<>();

    @Mixin
    private PortOptions ports;

    @Mixin
    private ScratchOptions scratch;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, String> properties = validated();
        MqConnector connector = new MqConnector(properties);
        Mqsc mqsc = new Mqsc(features.grantee(properties.getOrDefault("userName", "")),
                properties.containsKey("ccdtURL") ? "<channel in the table>"
                        : properties.getOrDefault("channel", "SYSTEM.DEF.SVRCONN"));
        Acceptance acceptance = new Acceptance(scratch, mqsc.grantee(), this::report, request -> {
            spec.commandLine().getErr().println(request);
            spec.commandLine().getErr().flush();
        });
        SupportReport support = new SupportReport(properties);
        int exitCode;
        try {
            MQQueueManager manager = connector.baseConnection();
            try {
                report(Finding.ok("connection", connector.toString()));
                List<AddressStatus> addresses = connector.alternatives();
                ConnectionChecks.addresses(addresses).forEach(this::report);
                support.describe(addresses);
                report(ConnectionChecks.tls(properties, mqsc));
                checkOtherMembers(connector, addresses, manager, properties, mqsc);
                AuthorityChecks authorities = check(manager, properties, mqsc);
                if (scratch.isRequested()) {
                    support.describe(manager);
                    acceptance.checkQueues(manager, properties, authorities);
                }
            } finally {
                manager.disconnect();
            }
            acceptance.run();
            exitCode = (count(Finding.Status.ERROR) == 0 ? ExitCode.DONE : ExitCode.REFUSED).number();
        } catch (MQException failure) {
            report(ConnectionChecks.failure(connector.toString(), failure, mqsc));
            exitCode = MqConnectionOptions.exitCode(failure);
        }
        ConnectionChecks.certificates(properties, Instant.now()).forEach(this::report);
        List<Verdict> verdicts = acceptance.results().isEmpty() ? List.of() : Verdict.of(acceptance.results());
        if (scratch.report().isPresent() && verdicts.isEmpty()) {
            report(Finding.warning("report", scratch.report().get() + " was not written, because no probe has a "
                    + "result. Fix the errors above and repeat the command"));
        } else if (scratch.report().isPresent()) {
            support.write(scratch.report().get(), acceptance.results());
        }
        if (json) {
            spec.commandLine().getOut().println(new JSONObject()
                    .put("findings", findings.stream().map(Finding::toJson).toList())
                    .put("verdicts", verdicts.stream().map(Verdict::toJson).toList()));
        } else {
            summarize(spec.commandLine().getOut(), verdicts);
        }
        return exitCode;
    }

    private void summarize(PrintWriter out, List<Verdict> verdicts) {
        if (findings.stream().flatMap(finding -> finding.mqsc().stream())
                .anyMatch(command -> command.startsWith("SET AUTHREC"))) {
            AuthorityChecks.ADVICE.lines().forEach(out::println);
        }
        if (!verdicts.isEmpty()) {
            out.println();
            out.println("Verdict by feature. To run every probe, add --scratch-topic STRING and --probe all.");
            verdicts.forEach(verdict -> verdict.print(out));
            out.println(scratch.report().map(file -> SafeText.line("The report is in " + file + "."))
                    .orElse("Add --report FILE for a report without secrets that you can send us."));
        }
        out.println("Errors: " + count(Finding.Status.ERROR) + ", warnings: " + count(Finding.Status.WARNING));
    }

    private Map<String, String> validated() {
        try {
            ports.validate(!queues.isEmpty());
            scratch.validate();
            features.validate(!queues.isEmpty());
            return connection.properties(System.getenv());
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), invalid.getMessage(), invalid);
        }
    }

    /** Each member of a group has queues and authorities of its own. The findings of the first one follow. */
    private void checkOtherMembers(MqConnector connector, List<AddressStatus> addresses, MQQueueManager first,
            Map<String, String> properties, Mqsc mqsc) throws MQException {
        Set<String> others = addresses.stream().filter(address -> address.failure().isEmpty())
                .map(AddressStatus::queueManagerId).collect(Collectors.toCollection(TreeSet::new));
        if (others.size() < 2) {
            return;
        }
        String firstId = QueueInquiry.identifier(first);
        others.remove(firstId);
        for (String id : others) {
            report(Finding.ok("member", id));
            MQQueueManager member = connector.baseConnection(id);
            try {
                check(member, properties, mqsc);
            } finally {
                member.disconnect();
            }
        }
        report(Finding.ok("member", firstId));
    }

    private AuthorityChecks check(MQQueueManager manager, Map<String, String> properties, Mqsc mqsc)
            throws MQException {
        ChannelChecks.of(manager, properties, ports, queues).forEach(this::report);
        AuthorityChecks authorities = new AuthorityChecks(manager, mqsc.grantee(), features, this::report);
        new QueueChecks(manager, mqsc, authorities, this::report)
                .run(queues, new PortChecks(manager, ports.values(), authorities, this::report));
        authorities.checkNamedObjects();
        return authorities;
    }

    private void report(Finding finding) {
        findings.add(finding);
        if (!json) {
            finding.print(spec.commandLine().getOut());
        }
    }

    private long count(Finding.Status status) {
        return findings.stream().filter(finding -> finding.status() == status).count();
    }
}
