// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.ra.recovery.Resource.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * No sequence of kills, restarts, outages and refused scans splits a transaction or hides a branch in doubt. Each test
 * has a thread of its own, because JUnit's deep stack makes every exception slow.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FaultSequencesTest {
    enum Resources {
        MQ_AND_DATABASE(Kind.QUEUE_MANAGER, Kind.DATABASE),
        TWO_DATABASES(Kind.DATABASE, Kind.DATABASE),
        TWO_QUEUE_MANAGERS(Kind.QUEUE_MANAGER, Kind.QUEUE_MANAGER),
        BROKER_AND_MQ(Kind.BROKER, Kind.QUEUE_MANAGER),
        BROKER_AND_DATABASE(Kind.BROKER, Kind.DATABASE);

        final Kind first;
        final Kind second;

        Resources(Kind first, Kind second) {
            this.first = first;
            this.second = second;
        }
    }

    /** The search writes many files, which is faster in Linux's memory. */
    static final class InMemory implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
            Path memory = Path.of("/dev/shm");
            return Files.isWritable(memory) ? Files.createTempDirectory(memory, "backstop")
                    : Files.createTempDirectory("backstop");
        }
    }

    @TempDir(factory = InMemory.class)
    Path directory;

    @Tag("slow")
    @Test
    void twoFaults() throws Exception {
        search(2, Resources.values());
    }

    @Tag("recovery")
    @ParameterizedTest
    @EnumSource
    void fourFaults(Resources resources) throws Exception {
        search(4, resources);
    }

    private void search(int depth, Resources... all) throws Exception {
        FaultSearch search = new FaultSearch(directory, depth, "");
        for (Resources resources : all) {
            int forgetting = search.run(ForgettingManager::new, resources.first, resources.second);
            int retrying = search.run(RetryingManager::new, resources.first, resources.second);
            System.out.println(resources + ": played " + forgetting + " and " + retrying + " processes");
            assertThat(Math.min(forgetting, retrying)).isGreaterThan((int) Math.pow(5, depth));
        }
    }

    @Tag("recovery")
    @ParameterizedTest(name = "without {0}")
    @CsvSource({
        "DatabaseMarker.write,              BROKER_AND_DATABASE, DATABASE2 is in doubt",
        "BranchGuard.preparing,             TWO_QUEUE_MANAGERS,  is in doubt",
        "CrashMarker.isNeeded,              BROKER_AND_DATABASE, DATABASE2 is in doubt",
        "DatabaseMarker.stop,               BROKER_AND_DATABASE, recovery waits without a reason",
        "DecisionFiles.save,                BROKER_AND_DATABASE, recovery waits without a reason",
        "BranchCompleter.overrulesRollback, TWO_QUEUE_MANAGERS,  'the branches end as [COMMITTED, ABSENT]'",
        "RecoveryWait.failed,               BROKER_AND_DATABASE, the wait is not shown"})
    void findsAPlantedFault(String emptiedMethod, Resources resources, String finding) throws Exception {
        FaultSearch search = new FaultSearch(directory, 2, emptiedMethod);

        assertThatThrownBy(() -> search.run(ForgettingManager::new, resources.first, resources.second))
                .hasMessageContaining(finding);
    }
}
