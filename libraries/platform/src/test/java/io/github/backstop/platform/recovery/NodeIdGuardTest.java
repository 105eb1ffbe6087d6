// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.platform.PayaraNodeId;
import io.github.backstop.platform.PayaraXaPools;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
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
    private Callable<PayaraXaPools> pools = () -> new PayaraXaPools(List.of(), List.of("jdbc:postgresql://db/shop"));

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
        return new NodeIdGuard(new PayaraNodeId(Configuration.class, Configuration.class), file, new Properties(),
                () -> pools.call());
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

        start("a = b", after).restoreOrWait(Optional.empty());

        assertThat(Configuration.id).isEqualTo("a = b,server,P" + before);
        assertThat(String.join("", logged)).isEqualTo(message);
    }

    @Test
    void theFirstTransactionDoesNotResetTheId() throws Exception {
        start("a", 3700).save(newBranch());
        start("a", 100).restoreOrWait(Optional.empty());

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

        start("a", 100).restoreOrWait(Optional.empty());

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

        recovering.restoreOrWait(Optional.empty());

        assertThat(logged).isEmpty();
    }

    @Test
    void theOrbCanStartBetweenTheConnectionAndTheScan() throws Exception {
        start("a", 100).save(newBranch());
        NodeIdGuard recovering = start("a", 100);
        recovering.restoreOrWait(Optional.empty());
        startOrb();

        recovering.restore();

        assertThat(Configuration.id).isEqualTo("a,server,P100");
    }

    @Test
    void anotherHostWaitsUntilTheFileIsDeletedAndKeepsItsOwnId() throws Exception {
        start("a", 100).save(newBranch());
        NodeIdGuard recovering = start("b", 100);

        CompletableFuture<Void> recovery = CompletableFuture.runAsync(() -> recovering.restoreOrWait(Optional.empty()));

        await().until(() -> logged.contains("BSTP0451E"));
        assertThat(waits()).singleElement().extracting(AwaitedResource::description).asString()
                .contains("node id a,server,P100", "xa-servername=a. ", "still runs, delete " + file + " instead");
        recovering.restore();
        assertThat(recovery).isNotDone();
        Files.delete(file);
        recovery.get();
        assertThat(waits()).isEmpty();
        assertThat(recovering.formerIds()).isEmpty();
        assertThat(Configuration.id).isEqualTo("b,server,P100");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''             | own        | db        | ''
        ''             | own        | db:5432   | no pool has the database of shop.database
        c,server,P100  | own        | db        | ''
        aa,server,P100 | own        | db        | ''
        a,server,P100  | own        | db        | a prepared branch has the old id
        a,server,P3700 | own        | db        | a prepared branch has the old id
                       | own        | db        | has not listed its branches
        ''             | foreign    | db        | cannot list the branches of pool plain
        ''             | unreadable | db        | pools cannot be read
        ''             | own        | localhost | no pool has the database of shop.database
        """)
    void anotherHostWaitsOnlyIfABranchMayNeedTheOldId(String listedId, String kind, String oldAddress, String reason)
            throws Exception {
        NodeIdGuard crashing = start("a", 100);
        crashing.save(newBranch());
        startOrb();
        crashing.save(newBranch());
        new CrashMarker(file.resolveSibling("shop.database"), false, new Properties())
                .write(URLEncoder.encode("jdbc:postgresql://" + oldAddress + "/shop", StandardCharsets.UTF_8));
        if (kind.equals("foreign")) {
            pools = () -> new PayaraXaPools(List.of("plain"), List.of());
        } else if (kind.equals("unreadable")) {
            pools = PayaraXaPools::read;
        }
        Optional<Set<Xid>> listed = Optional.ofNullable(listedId)
                .map(id -> id.isEmpty() ? Set.of() : Set.of(new Branch(PayaraNodeId.XID_FORMAT, id + ",\0")));
        NodeIdGuard recovering = start("b", 100);

        Thread recovery = new Thread(() -> recovering.restoreOrWait(listed));
        recovery.start();
        await().until(() -> !recovery.isAlive() || !logged.isEmpty());
        List<AwaitedResource> shown = waits();
        recovery.interrupt();
        recovery.join();

        assertThat(shown).hasSize(reason.isEmpty() ? 0 : 1).allMatch(wait -> wait.reason().contains(reason));
        assertThat(Configuration.id).isEqualTo("b,server,P100");
        assertThat(file).as("another gate may need it").exists();
    }

    @Test
    void aCrashOfAReleaseWithoutTheFileChangesNothing() throws Exception {
        start("a", 100).restoreOrWait(Optional.empty());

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

            start("old-host", 3700).restoreOrWait(Optional.empty());

            assertThat(Configuration.id).isEqualTo("old-host,server,P3700");
            assertThat(logged).containsExactly("BSTP0453W");
        }
    }
}
