// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.cli.ExitCode;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.dlq.MqConnectionOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.logging.Level;
import java.util.logging.Logger;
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
    "Connect as the port will. Each finding comes with its MQSC. No message is put or got without --scratch."})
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

    @Option(names = "--maximum-retries", paramLabel = "N",
            description = "The maximumRetries of those ports, to compare with BOTHRESH. Default: 0.")
    private Integer maximumRetries;

    @Option(names = "--scratch", split = ",", paramLabel = "INPUT,BACKOUT", hideParamSyntax = true,
            description = "Two empty queues that no application uses. Plays the poison scenarios on them.")
    private List<String> scratch;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, String> properties = validated();
        MqConnector connector = new MqConnector(properties);
        Mqsc mqsc = new Mqsc(features.grantee(properties.getOrDefault("userName", "")),
                properties.containsKey("ccdtURL") ? "<channel in the table>"
                        : properties.getOrDefault("channel", "SYSTEM.DEF.SVRCONN"));
        int exitCode;
        try {
            MQQueueManager manager = connector.baseConnection();
            try {
                report(Finding.ok("connection", connector.toString()));
                check(manager, properties, mqsc);
            } finally {
                manager.disconnect();
            }
            exitCode = (count(Finding.Status.ERROR) == 0 ? ExitCode.DONE : ExitCode.REFUSED).number();
        } catch (MQException failure) {
            report(ConnectionChecks.failure(connector.toString(), failure, mqsc));
            exitCode = MqConnectionOptions.exitCode(failure);
        }
        if (!json && findings.stream().flatMap(finding -> finding.mqsc().stream())
                .anyMatch(command -> command.startsWith("SET AUTHREC"))) {
            AuthorityChecks.ADVICE.lines().forEach(spec.commandLine().getOut()::println);
        }
        spec.commandLine().getOut().println(json
                ? new JSONObject().put("findings", findings.stream().map(Finding::toJson).toList()).toString()
                : "Errors: " + count(Finding.Status.ERROR) + ", warnings: " + count(Finding.Status.WARNING));
        return exitCode;
    }

    private Map<String, String> validated() {
        if (scratch != null && (scratch.size() != 2 || scratch.get(0).equals(scratch.get(1)))) {
            throw new ParameterException(spec.commandLine(), "--scratch needs two different queues: INPUT,BACKOUT");
        }
        if (maximumRetries != null && (queues.isEmpty() || maximumRetries < -1)) {
            throw new ParameterException(spec.commandLine(), "--maximum-retries needs a QUEUE, and -1 or more");
        }
        try {
            features.validate(!queues.isEmpty());
            return connection.properties(System.getenv());
        } catch (IllegalArgumentException invalid) {
            throw new ParameterException(spec.commandLine(), invalid.getMessage(), invalid);
        }
    }

    private void check(MQQueueManager manager, Map<String, String> properties, Mqsc mqsc)
            throws MQException, IOException, InterruptedException {
        report(ConnectionChecks.tls(properties, mqsc));
        AuthorityChecks authorities = new AuthorityChecks(manager, mqsc.grantee(), features, this::report);
        new QueueChecks(manager, mqsc, authorities, this::report).run(queues, Optional.ofNullable(maximumRetries));
        authorities.checkNamedObjects();
        if (scratch != null) {
            // the port logs each staged failure, which would bury the findings
            Logger log = Logger.getLogger("io.github.backstop");
            Level level = log.getLevel();
            log.setLevel(Level.SEVERE);
            try {
                new PoisonScenarios(manager, properties, scratch.get(0), scratch.get(1)).run(authorities, this::report);
            } finally {
                log.setLevel(level);
            }
        }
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
