// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.enterprise.transaction.spi.RecoveryResourceHandler;
import io.github.backstop.postgresql.Network.Mode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.logging.Logger;
import javax.sql.XAConnection;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CrashRecoveryGateTest {
    private static final String PAYARA = "com.sun.aas.instanceRoot";
    private static final Logger LOG = Logger.getLogger("io.github.backstop.postgresql");

    private static Database database;

    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final BackstopXADataSource source = new BackstopXADataSource();
    private Network network;
    private Path marker;

    private final class Recovery implements RecoveryResourceHandler, Callable<XAConnection> {
        @Override
        public XAConnection call() throws SQLException {
            return source.getXAConnection();
        }
    }

    @BeforeAll
    static void createDatabase(@TempDir Path home) throws Exception {
        database = new Database(home);
    }

    @AfterAll
    static void stopDatabase() throws Exception {
        database.stop("immediate");
    }

    @BeforeEach
    void startAfterACrashWithTheDatabaseDown(@TempDir Path server) throws Exception {
        marker = Files.createFile(Files.createDirectory(server.resolve("backstop")).resolve("QM1.active"));
        System.setProperty(PAYARA, server.toString());
        network = new Network(database.port());
        network.set(Mode.REFUSING);
        source.setUrl("jdbc:postgresql://127.0.0.1:" + network.port() + "/postgres?user=shop");
        LOG.setFilter(line -> logged.add(line.getMessage()));
    }

    @AfterEach
    void disconnect() throws Exception {
        System.clearProperty(PAYARA);
        network.close();
    }

    @Test
    void recoveryWaitsForItsConnectionAndForItsScan() throws Exception {
        BranchId branch = new BranchId(1, "AQ==", "AQ==");
        database.sql("set role shop; begin; prepare transaction '" + branch + "'");

        Future<XAConnection> connection = untilItWaits(new Recovery());
        network.set(Mode.OPEN);
        XAResource resource = connection.get().getXAResource();
        network.set(Mode.REFUSING);
        network.cutAll();
        Future<Xid[]> scan = untilItWaits(() -> resource.recover(XAResource.TMSTARTRSCAN));
        network.set(Mode.OPEN);

        assertThat(scan.get()).containsExactly(branch);
    }

    @Test
    void anAdministratorEndsTheWaitByDeletingTheMarker() throws Exception {
        Future<XAConnection> connection = untilItWaits(new Recovery());
        assertThat(logged).anyMatch(line -> line.contains(marker.toString()));

        Files.delete(marker);

        assertThatThrownBy(connection::get).hasCauseInstanceOf(SQLException.class);
    }

    @Test
    void nobodyElseWaits() throws Exception {
        assertThatThrownBy(source::getXAConnection).as("an application").isInstanceOf(SQLException.class);
        network.set(Mode.OPEN);
        source.setUser("nobody");
        assertThatThrownBy(new Recovery()::call).as("a refused login").hasMessageContaining("nobody");
        network.set(Mode.REFUSING);
        Files.delete(marker);
        assertThatThrownBy(new Recovery()::call).as("after an orderly stop").isInstanceOf(SQLException.class);

        assertThat(logged).noneMatch(line -> line.startsWith("BSTP2816W"));
    }

    private <T> Future<T> untilItWaits(Callable<T> call) {
        logged.clear();
        FutureTask<T> task = new FutureTask<>(call);
        new Thread(task).start();
        await().atMost(Duration.ofMinutes(2))
                .until(() -> logged.stream().anyMatch(line -> line.startsWith("BSTP2816W")));
        return task;
    }
}
