// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.internal.platform.PayaraNodeId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** PayaraNodeIdIT shows that Payara has these methods, and recovers with the restored id. */
class NodeIdGuardTest {
    private static final Path RELEASED = Path.of("src/test/resources/released/0.11.0/server.node-id");

    private record Branch(int getFormatId, String qualifier) implements Xid {
        @Override
        public byte[] getGlobalTransactionId() {
            return new byte[1];
        }

        @Override
        public byte[] getBranchQualifier() {
            return qualifier.getBytes(Charset.defaultCharset());
        }
    }

    public static final class Configuration {
        static String host;
        static String id;
        static boolean hasManager;
        static boolean logsInDatabase;

        private Configuration() { }

        public static String getServerName() {
            return id;
        }

        public static void setServerName(String name, boolean recoverable) {
            assertThat(recoverable).isTrue();
            id = name;
        }

        public static void getTransactionManagerImpl() {
            if (!hasManager) {
                hasManager = true;
                id = host + ",server,P100";
            }
        }

        public static boolean isDBLoggingEnabled() {
            return logsInDatabase;
        }

        public static String getPropertyValue(String name) {
            return name.equals("com.sun.jts.xa-servername") ? host : null;
        }
    }

    private final Logger log = Logger.getLogger("io.github.backstop.ra");
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private Path file;

    @BeforeEach
    void recordTheLog(@TempDir Path root) {
        file = root.resolve("server.node-id");
        log.setFilter(line -> !logged.add(line.getMessage().substring(0, "BSTP0000I".length())));
    }

    @AfterEach
    void endAnyWait() throws IOException {
        log.setFilter(null);
        Files.deleteIfExists(file);
    }

    private NodeIdGuard start(String host, int port) throws NoSuchMethodException {
        Configuration.logsInDatabase = false;
        Configuration.hasManager = false;
        Configuration.host = host;
        Configuration.id = host + ",server,P" + port;
        return new NodeIdGuard(new PayaraNodeId(Configuration.class, Configuration.class), file, new Properties());
    }

    private static Xid newBranch() {
        return new Branch(PayaraNodeId.XID_FORMAT, Configuration.id + ",\0");
    }

    private static void startOrb() {
        Configuration.id = Configuration.host + ",server,P3700";
    }

    private static List<AwaitedResource> waits() {
        return RecoveryWait.all(ManagementFactory.getPlatformMBeanServer());
    }

    @ParameterizedTest
    @CsvSource({"100, 100, ''", "100, 3700, BSTP0452I", "3700, 100, BSTP0452I", "3700, 3700, ''",
        "3700, 4700, BSTP0452I"})
    void onTheSameHostRecoveryGetsTheCrashedRunsId(int before, int after, String message) throws Exception {
        start("a = b", before).save(newBranch());

        start("a = b", after).restoreOrWait();

        assertThat(Configuration.id).isEqualTo("a = b,server,P" + before);
        assertThat(String.join("", logged)).isEqualTo(message);
    }

    @Test
    void theFirstTransactionDoesNotResetTheId() throws Exception {
        start("a", 3700).save(newBranch());
        start("a", 100).restoreOrWait();

        Configuration.getTransactionManagerImpl();

        assertThat(Configuration.id).isEqualTo("a,server,P3700");
    }

    @Test
    void theLatestPrepareCounts() throws Exception {
        NodeIdGuard crashing = start("a", 100);
        crashing.save(newBranch());
        startOrb();
        crashing.save(newBranch());

        assertThat(start("a", 100).formerIds()).containsExactly("a,server,P3700", "a,server,P100");
    }

    @Test
    void aTransactionThatStartsTheOrbKeepsItsId() throws Exception {
        NodeIdGuard crashing = start("a", 100);
        Xid branch = newBranch();
        startOrb();
        crashing.save(branch);

        start("a", 100).restoreOrWait();

        assertThat(Configuration.id).isEqualTo("a,server,P100");
    }

    @Test
    void anotherTransactionManagersBranchIsIgnored() throws Exception {
        start("a", 100).save(new Branch(1, "a,b"));

        assertThat(file).doesNotExist();
    }

    @Test
    void aLogInADatabaseNeedsNoWait() throws Exception {
        start("a", 100).save(newBranch());
        NodeIdGuard recovering = start("b", 100);
        Configuration.logsInDatabase = true;

        recovering.restoreOrWait();

        assertThat(logged).isEmpty();
    }

    @Test
    void theOrbCanStartBetweenTheConnectionAndTheScan() throws Exception {
        start("a", 100).save(newBranch());
        NodeIdGuard recovering = start("a", 100);
        recovering.restoreOrWait();
        startOrb();

        recovering.restore();

        assertThat(Configuration.id).isEqualTo("a,server,P100");
    }

    @Test
    void anotherHostWaitsUntilTheFileIsDeletedAndKeepsItsOwnId() throws Exception {
        start("a", 100).save(newBranch());
        NodeIdGuard recovering = start("b", 100);

        CompletableFuture<Void> recovery = CompletableFuture.runAsync(recovering::restoreOrWait);

        await().until(() -> logged.contains("BSTP0451E"));
        assertThat(waits()).singleElement().extracting(AwaitedResource::description).asString()
                .contains("node id a,server,P100", "xa-servername=a;", file.toString());
        recovering.restore();
        assertThat(recovery).isNotDone();
        Files.delete(file);
        recovery.get();
        assertThat(waits()).isEmpty();
        assertThat(recovering.formerIds()).isEmpty();
        assertThat(Configuration.id).isEqualTo("b,server,P100");
    }

    @Test
    void aCrashOfAReleaseWithoutTheFileChangesNothing() throws Exception {
        start("a", 100).restoreOrWait();

        assertThat(Configuration.id).isEqualTo("a,server,P100");
        assertThat(logged).isEmpty();
    }

    @Test
    void aFailedSaveLeavesNoOutdatedIdAndIsRepeated() throws Exception {
        NodeIdGuard guard = start("a", 100);
        guard.save(newBranch());
        Path obstacle = Files.createDirectory(Path.of(file + ".draft"));
        startOrb();

        guard.save(newBranch());
        guard.save(newBranch());

        assertThat(file).doesNotExist();
        assertThat(logged).containsExactly("BSTP0453W");
        Files.delete(obstacle);
        guard.save(newBranch());
        assertThat(SavedNodeId.read(file)).map(SavedNodeId::id).contains("a,server,P3700");
    }

    @Test
    void theReleasedFileOpens() throws Exception {
        assertThat(SavedNodeId.read(RELEASED))
                .contains(new SavedNodeId("old-host", "old-host,server,P100", "old-host,server,P100"));
    }

    @Test
    void aTruncatedFileGivesAWarningAndNoId() throws Exception {
        byte[] whole = Files.readAllBytes(RELEASED);
        int withoutLineEnd = Files.readString(RELEASED).stripTrailing().length();
        for (int length = 0; length < withoutLineEnd; length++) {
            Files.write(file, Arrays.copyOf(whole, length));
            logged.clear();

            start("old-host", 3700).restoreOrWait();

            assertThat(Configuration.id).isEqualTo("old-host,server,P3700");
            assertThat(logged).containsExactly("BSTP0453W");
        }
    }
}
