// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options of the acceptance test. */
final class ScratchOptions {
    private static final int DEFAULT_TIMEOUT_SECONDS = 60;
    private static final String ALL = "all";

    @Option(names = "--scratch", split = ",", paramLabel = "INPUT,BACKOUT", hideParamSyntax = true,
            description = "Two empty queues that no application uses. Runs the acceptance test on them.")
    private List<String> queues;

    @Option(names = "--scratch-topic", paramLabel = "STRING",
            description = "A topic string that no application uses. Adds the probes of topics.")
    private String topic;

    @Option(names = "--probe", split = ",", paramLabel = "NAME", completionCandidates = ProbeNames.class,
            description = "Run only these probes: ${COMPLETION-CANDIDATES}. dead-letter and failover run only if they "
                    + "are named, or with " + ALL + ".")
    private List<String> probes;

    @Option(names = "--timeout", paramLabel = "SECONDS",
            description = "How long a probe waits for the queue manager. Default: 60.")
    private Integer timeout;

    @Option(names = "--report", paramLabel = "FILE",
            description = "Write the results to a new file, without passwords, user names or hosts.")
    private Path report;

    @Option(names = "--adapter", paramLabel = "FILE",
            description = "IBM's wmq.jakarta.jmsra.rar. Tests ports in front of that adapter instead. Runs its code.")
    private Path adapter;

    /** For the help text and for completion. */
    static final class ProbeNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(Probe.values()).map(Probe::id).iterator();
        }
    }

    void validate() {
        if (queues == null && (probes != null || timeout != null || report != null)) {
            throw new IllegalArgumentException("--probe, --timeout and --report need --scratch");
        }
        if (adapter != null && (queues == null || probes != null || topic != null || report != null)) {
            throw new IllegalArgumentException("--adapter needs --scratch, and does not go with --probe, "
                    + "--scratch-topic or --report");
        }
        if (topic != null && (queues == null || topic.isBlank() || topic.matches(".*[#+].*"))) {
            throw new IllegalArgumentException("--scratch-topic needs --scratch, and a topic string without wildcards");
        }
        if (queues != null && (queues.size() != 2 || queues.get(0).equals(queues.get(1)))) {
            throw new IllegalArgumentException("--scratch needs two different queues: INPUT,BACKOUT");
        }
        if (timeout != null && timeout < 1) {
            throw new IllegalArgumentException("--timeout must be 1 or more");
        }
        if (report != null && (Files.exists(report) || !Files.isWritable(report.toAbsolutePath().getParent()))) {
            throw new IllegalArgumentException("--report " + report + " must be a new file in a writable directory");
        }
        if (!namesAll() && probes != null && probes().size() != Set.copyOf(probes).size()) {
            throw new IllegalArgumentException("unknown probe in " + String.join(",", probes) + ". Choose from "
                    + String.join(", ", new ProbeNames()));
        }
        if (topic().isPresent() != probes().stream().anyMatch(probe -> probe.feature() == ProbedFeature.TOPICS)) {
            throw new IllegalArgumentException("--scratch-topic and the probes of topics need each other");
        }
    }

    boolean isRequested() {
        return queues != null;
    }

    String input() {
        return queues.get(0);
    }

    String backout() {
        return queues.get(1);
    }

    List<Probe> probes() {
        return Arrays.stream(Probe.values()).filter(this::isChosen).toList();
    }

    private boolean isChosen(Probe probe) {
        if (probes != null && !namesAll()) {
            return probes.contains(probe.id());
        }
        return probe.feature() == ProbedFeature.TOPICS ? topic != null : namesAll() || !probe.isOptional();
    }

    private boolean namesAll() {
        return List.of(ALL).equals(probes);
    }

    Optional<Path> adapter() {
        return Optional.ofNullable(adapter);
    }

    Optional<String> topic() {
        return Optional.ofNullable(topic);
    }

    Duration timeout() {
        return Duration.ofSeconds(timeout == null ? DEFAULT_TIMEOUT_SECONDS : timeout);
    }

    Optional<Path> report() {
        return Optional.ofNullable(report);
    }
}
