// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.platform.PayaraResync.Progress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Logger;
import java.util.stream.Stream;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Goes through the states of Payara's recovery. The server tests show that Payara has these fields. */
class PayaraResyncTest {
    public record Event(boolean isPosted) { }

    public record GlobalId(Xid branch) { }

    private record Branch(int getFormatId, String qualifier) implements Xid {
        @Override
        public byte[] getGlobalTransactionId() {
            return new byte[1];
        }

        @Override
        public byte[] getBranchQualifier() {
            return qualifier.getBytes(StandardCharsets.US_ASCII);
        }
    }

    public static final class Manager {
        static Xid running;
        static boolean initialised;
        static int recoveryResynchTimeout;
        static Thread resyncThread;
        static Event uniqueRMSetReady;
        static Event recoveryInProgress;
        static boolean logsInDatabase;

        private Manager() { }

        public static String getServerName() {
            return "host,server,P100";
        }

        static Object getCoordinator(GlobalId id) {
            return id.branch().equals(running) ? id : null;
        }

        public static boolean isDBLoggingEnabled() {
            return logsInDatabase;
        }
    }

    static final class GlassFishManager {
        static final Event UNIQUE_RMS_READY = new Event(false);
        static final Event RECOVERY_IN_PROGRESS = new Event(true);
        static Thread resyncThread;

        private GlassFishManager() { }
    }

    private final Logger log = Logger.getLogger("io.github.backstop.ra");
    private final List<String> ids = new ArrayList<>();
    private final Properties system = new Properties();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final List<Thread> threads = new ArrayList<>();

    @BeforeEach
    void recordTheLog() {
        log.setFilter(line -> !ids.add(line.getMessage().substring(0, "BSTP0000I".length())));
    }

    @AfterEach
    void endThreads() throws InterruptedException {
        log.setFilter(null);
        end.complete(null);
        for (Thread thread : threads) {
            thread.join();
        }
    }

    @ParameterizedTest(name = "JVM arguments [{0}], property {1}, Payara has read {2}")
    @CsvSource({
        "'',   30,   , 0,  BSTP0445I, OPTION_MISSING",
        "'',   30, 30, 0,  BSTP0446W, OPTION_MISSING",
        "'',   0,  0,  0,  '',        OPTION_MISSING",
        "45,   45,   , 45, '',        OPTION_MISSING",
        "0 45, 45, 45, 45, '',        OPTION_MISSING",
        "45 0, 0,  0,  0,  '',        NONE",
        "0,    0,    , 0,  '',        NONE",
        "0,    60, 60, 60, '',        OPTION_OVERRIDDEN"})
    void removesTheLimitUnlessAnArgumentGivesOne(String given, String before, Integer read, String after, String logged,
            RecoveryLimit limit) throws Exception {
        Manager.initialised = read != null;
        Manager.recoveryResynchTimeout = read == null ? 120 : read;
        system.setProperty(RecoveryLimit.PROPERTY, before);
        PayaraResync resync = new PayaraResync(Manager.class, Manager.class, Stream.of(given.split(" "))
                .map(value -> value.isEmpty() ? "-Xmx1g" : "-D" + RecoveryLimit.PROPERTY + "=" + value).toList());

        resync.removeLimit(system);
        resync.removeLimit(system);

        assertThat(system.getProperty(RecoveryLimit.PROPERTY)).isEqualTo(after);
        assertThat(String.join(" ", ids)).isEqualTo(logged);
        assertThat(resync.limit()).isEqualTo(limit);
    }

    @ParameterizedTest
    @CsvSource({"WAITING, DIED", "TERMINATED, ENDED"})
    void onGlassFishItOnlyWatches(Thread.State thread, Progress expected) throws Exception {
        GlassFishManager.resyncThread = thread("JTS Resync Thread", thread);
        PayaraResync resync = new PayaraResync(GlassFishManager.class, Manager.class, List.of());

        resync.removeLimit(system);

        assertThat(system).isEmpty();
        assertThat(resync.limit()).isEqualTo(RecoveryLimit.OPTION_UNKNOWN);
        assertThat(resync.progress()).isEqualTo(expected);
    }

    @Test
    void warnsIfItCannotSeeTheProgress() {
        assertThat(new PayaraResync(Object.class, Object.class, List.of()).progress()).isEqualTo(Progress.UNKNOWN);
        assertThat(ids).containsExactly("BSTP2100W");
    }

    @ParameterizedTest(name = "resync {0}, helper {1}, pools handed over {2}, scanned {3}, log in a database {4}")
    @CsvSource({
        ",           NEW,        false, false, false, NOT_BEGUN",
        "NEW,        WAITING,    false, false, false, NOT_BEGUN",
        "WAITING,    WAITING,    false, false, false, RUNNING",
        "WAITING,    TERMINATED, false, false, false, DIED",
        "WAITING,    TERMINATED, true,  false, false, RUNNING",
        "TERMINATED, TERMINATED, true,  false, false, DIED",
        "TERMINATED, TERMINATED, true,  false, true,  ENDED",
        "TERMINATED, WAITING,    false, true,  false, ENDED"})
    void readsTheProgress(Thread.State resync, Thread.State helper, boolean handedOver, boolean scanned,
            boolean inDatabase, Progress expected) throws Exception {
        Manager.resyncThread = resync == null ? null : thread("JTS Resync Thread", resync);
        thread("Recovery Helper Thread", helper);
        Manager.uniqueRMSetReady = new Event(handedOver);
        Manager.recoveryInProgress = new Event(scanned);
        Manager.logsInDatabase = inDatabase;

        assertThat(new PayaraResync(Manager.class, Manager.class, List.of()).progress()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"'host,server,P100,0', false, true", "'host,server,P100,0', true, false",
        "'host,server,P1000,0', false, false", "'myhost,server,P100,0', false, false", "'', false, false"})
    void onlyItsOwnBranchWithoutATransactionIsForgotten(String qualifier, boolean running, boolean forgotten)
            throws Exception {
        Xid branch = new Branch(1, qualifier);
        Manager.running = running ? branch : null;

        assertThat(new PayaraResync(Manager.class, Manager.class, List.of()).hasForgotten(branch)).isEqualTo(forgotten);
    }

    @Test
    void aBranchWithTheCrashedRunsIdIsForgottenToo() throws Exception {
        Manager.running = null;
        PayaraResync resync = new PayaraResync(Manager.class, Manager.class, List.of());

        resync.setFormerIds(() -> List.of("host,server,P3700"));

        assertThat(resync.hasForgotten(new Branch(1, "host,server,P3700,0"))).isTrue();
        assertThat(resync.hasForgotten(new Branch(1, "host,server,P4700,0"))).isFalse();
    }

    private Thread thread(String name, Thread.State state) throws InterruptedException {
        Thread thread = new Thread(state == Thread.State.WAITING ? end::join : () -> { }, name);
        threads.add(thread);
        if (state != Thread.State.NEW) {
            thread.start();
        }
        if (state == Thread.State.TERMINATED) {
            thread.join();
        }
        return thread;
    }
}
