// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.ra.recovery.Resource.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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
 * No sequence of kills, restarts, outages, refused scans and full disks splits a transaction or hides a branch in
 * doubt. Each test has a thread of its own, because JUnit's deep stack makes every exception slow.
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

    enum Server {
        PAYARA, WILDFLY;

        Function<ServerRun, TransactionManager> model() {
            return this == PAYARA ? ForgettingManager::withoutTimeLimit : RetryingManager::new;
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
        searchWithOneTransaction(2, Resources.values());
    }

    /** It takes an outage, a full disk and a restart to lose a decision that is saved only once. */
    @Tag("recovery")
    @ParameterizedTest
    @EnumSource(names = {"BROKER_AND_DATABASE", "BROKER_AND_MQ"})
    void threeFaultsAtOneCompleter(Resources resources) throws Exception {
        play(new FaultSearch(directory, 1, 3, ""), Server.PAYARA, resources);
    }

    @Tag("recovery")
    @ParameterizedTest
    @EnumSource
    void fourFaults(Resources resources) throws Exception {
        searchWithOneTransaction(4, resources);
    }

    @Tag("recovery")
    @Test
    void twoTransactionsAtOneDatabase() throws Exception {
        twoTransactions(2, Server.PAYARA, Resources.BROKER_AND_DATABASE);
    }

    /** Each row with three faults takes a minute or more. Together they have both completers on both servers. */
    @Tag("recovery")
    @ParameterizedTest
    @CsvSource({
        "3, PAYARA,  MQ_AND_DATABASE",
        "3, WILDFLY, BROKER_AND_MQ",
        "3, WILDFLY, BROKER_AND_DATABASE",
        "2, PAYARA,  TWO_DATABASES",
        "2, PAYARA,  TWO_QUEUE_MANAGERS"})
    void twoTransactions(int depth, Server server, Resources resources) throws Exception {
        play(new FaultSearch(directory, 2, depth, ""), server, resources);
    }

    private void searchWithOneTransaction(int depth, Resources... all) throws Exception {
        FaultSearch search = new FaultSearch(directory, 1, depth, "");
        for (Resources resources : all) {
            for (Server server : Server.values()) {
                play(search, server, resources);
            }
        }
    }

    private static void play(FaultSearch search, Server server, Resources resources) throws Exception {
        int played = search.run(server.model(), resources.first, resources.second);
        System.out.println(server + ", " + resources + ": played " + played + " processes");
        assertThat(played).isGreaterThan((int) Math.pow(5, search.depth));
    }

    @Tag("recovery")
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "2 | MQ_AND_DATABASE     | the bean writes twice.*kill.*recovery waits.*rolls back the live T2",
        "3 | BROKER_AND_DATABASE | T1 end as .COMMITTED, ABSENT.*recovery waits.*T2 reuses the log number"})
    void payarasTimeLimitRepeatsAndLosesWork(int depth, Resources resources, String finding) throws Exception {
        FaultSearch search = new FaultSearch(directory, 2, depth, "").only(finding);

        assertThatThrownBy(() -> search.run(ForgettingManager::withTimeLimit, resources.first, resources.second))
                .hasMessageFindingMatch(finding);
    }

    /** Without them, the gate waits in Payara's scan. */
    @Tag("recovery")
    @Test
    void theEarlyListsAreNeededEvenWithoutATimeLimit() throws Exception {
        FaultSearch search = new FaultSearch(directory, 2, 3, "CrashRecoveryGate.listAhead").only("end as");

        assertThatThrownBy(() -> search.run(ForgettingManager::withoutTimeLimit, Kind.BROKER, Kind.QUEUE_MANAGER))
                .hasMessageContainingAll("T1 end as [COMMITTED, ABSENT]", "the adapter is unloaded");
    }

    @Tag("recovery")
    @ParameterizedTest(name = "without {0}")
    @CsvSource({"Completion.saveUnlessSaved, BROKER_AND_DATABASE", "DecisionStore.saveAgain, BROKER_AND_MQ"})
    void aDecisionMustBeSavedAgainAfterTheDisksRepair(String emptiedMethod, Resources resources) throws Exception {
        FaultSearch search = new FaultSearch(directory, 1, 3, emptiedMethod).only("end as");

        assertThatThrownBy(() -> search.run(ForgettingManager::withoutTimeLimit, resources.first, resources.second))
                .hasMessageContainingAll("T1 end as [COMMITTED, ABSENT]", "the disk is repaired");
    }

    @Tag("recovery")
    @ParameterizedTest(name = "without {0}")
    @CsvSource({
        "DatabaseMarker.write,              BROKER_AND_DATABASE, DATABASE2 is in doubt",
        "BranchGuard.preparing,             TWO_QUEUE_MANAGERS,  is in doubt",
        "CrashMarker.isNeeded,              BROKER_AND_DATABASE, DATABASE2 is in doubt",
        "DatabaseMarker.stop,               BROKER_AND_DATABASE, recovery waits without a reason",
        "DecisionFiles.write,               BROKER_AND_DATABASE, recovery waits without a reason",
        "BranchCompleter.overrulesRollback, TWO_QUEUE_MANAGERS,  'end as [COMMITTED, ABSENT]'",
        "RecoveryWait.failed,               BROKER_AND_DATABASE, the wait is not shown"})
    void findsAPlantedFault(String emptiedMethod, Resources resources, String finding) throws Exception {
        FaultSearch search = new FaultSearch(directory, 1, 2, emptiedMethod);

        assertThatThrownBy(() -> search.run(ForgettingManager::withoutTimeLimit, resources.first, resources.second))
                .hasMessageContaining(finding);
    }
}
