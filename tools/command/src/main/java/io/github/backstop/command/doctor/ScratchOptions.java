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

    @Option(names = "--scratch", split = ",", paramLabel = "INPUT,BACKOUT", hideParamSyntax = true,
            description = "Two empty queues that no application uses. Runs the acceptance test on them.")
    private List<String> queues;

    @Option(names = "--probe", split = ",", paramLabel = "NAME", completionCandidates = ProbeNames.class,
            description = "Run only these probes: ${COMPLETION-CANDIDATES}.")
    private List<String> probes;

    @Option(names = "--timeout", paramLabel = "SECONDS",
            description = "How long a probe waits for the queue manager. Default: 60.")
    private Integer timeout;

    @Option(names = "--report", paramLabel = "FILE",
            description = "Write the results to a new file, without passwords, user names or hosts.")
    private Path report;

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
        if (queues != null && (queues.size() != 2 || queues.get(0).equals(queues.get(1)))) {
            throw new IllegalArgumentException("--scratch needs two different queues: INPUT,BACKOUT");
        }
        if (timeout != null && timeout < 1) {
            throw new IllegalArgumentException("--timeout must be 1 or more");
        }
        if (report != null && (Files.exists(report) || !Files.isWritable(report.toAbsolutePath().getParent()))) {
            throw new IllegalArgumentException("--report " + report + " must be a new file in a writable directory");
        }
        if (probes != null && probes().size() != Set.copyOf(probes).size()) {
            throw new IllegalArgumentException("unknown probe in " + String.join(",", probes) + "; choose from "
                    + String.join(", ", new ProbeNames()));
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
        return Arrays.stream(Probe.values()).filter(probe -> probes == null || probes.contains(probe.id())).toList();
    }

    Duration timeout() {
        return Duration.ofSeconds(timeout == null ? DEFAULT_TIMEOUT_SECONDS : timeout);
    }

    Optional<Path> report() {
        return Optional.ofNullable(report);
    }
}
