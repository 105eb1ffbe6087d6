// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads the main sources, and names the classes that get time or threads by themselves. */
@Tag("slow")
class TimeAndThreadsTest {
    private static final String ADAPTER =
            "rar-overlay libraries/common libraries/platform libraries/listener-port libraries/port-runtime";
    private static final String CONSOLE = "console libraries/fleet";

    @Test
    void aPortAndItsConsumersUseTheAdaptersTime() throws IOException {
        assertThat(classesWith("System(\\.|::)(nanoTime|currentTimeMillis)|(Instant|Time)(\\.|::)now\\b|Clock\\.system"
                + "|AdapterTime\\.SYSTEM|TimeLimits\\.completes|new ScheduledThreadPool|Executors\\.new\\w*Scheduled",
                ADAPTER)).as("use Activation.time() or DeliveryLoop.time()").contains("PortTime").isSubsetOf(
                // the source, and where it is the default
                "PortTime", "AdapterTime", "ServerThreads", "BackstopResourceAdapter", "PortHost", "QueueAccess",
                "TimeLimits", "TimeLimitedDelegate",
                // shared by all adapters of a JVM, or in use when there is none
                "SidePool", "RepeatedWarnings", "ClientLog", "FinderThreads", "WaitingEndpoints", "LeftPort",
                "Attempts", "BranchGuard", "CompleterStatus", "Completion", "UnpreparedBranches",
                "UndecidedBranches", "OrphanedBranches", "PoolState", "PartialCommits",
                "UncommittedSends",
                // compared with the clock of a broker, a transaction manager, a data source or a file system
                "MqQueueProbe", "JmsQueueProbe", "LadderRoute", "JmsMessages", "TransactionTrace", "CrashNotes",
                "NoteFiles", "Lifetimes", "RollbackCause",
                // paces the browse of a queue, whose messages expire by the queue manager's clock
                "ExpiryBrowser",
                // compared with a certificate's dates, which TLS judges by the system's clock
                "ServerCheck", "ConnectAdvice",
                // paced by a page's requests, and no part of a decision
                "RecentSurroundings",
                // only dates a record
                "JournalRecord",
                // what is left of a wait on a lock or in a receive
                "Drain", "Deliveries", "PutBacks", "ConsumerHandle");
    }

    @Test
    void threadsComeFromOneClass() throws IOException {
        String creates = "(?<!addShutdownHook\\()new Thread\\(|\\bThread::new|extends Thread\\b";

        assertThat(classesWith(creates, ADAPTER, CONSOLE)).containsExactly("DaemonThreads");
        assertThat(classesWith(creates, "queue-manager")).containsExactly("QueueManagerThreads");
    }

    @Test
    void noStaticFieldCanBeSetFromOutside() throws IOException {
        assertThat(classesWith("(?m)^ +(public |protected )?static (?!final )[^({=;]*[=;]", ADAPTER, CONSOLE,
                "queue-manager")).isEmpty();
    }

    private static List<String> classesWith(String regex, String... modules) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> found = new ArrayList<>();
        for (String module : String.join(" ", modules).split(" ")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    if (pattern.matcher(Files.readString(file)).find()) {
                        found.add(file.getFileName().toString().replace(".java", ""));
                    }
                }
            }
        }
        return found;
    }
}
