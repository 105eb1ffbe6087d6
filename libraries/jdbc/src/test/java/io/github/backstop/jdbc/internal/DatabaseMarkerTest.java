// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.enterprise.transaction.spi.RecoveryResourceHandler;
import io.github.backstop.jdbc.CompletingXADataSource;
import io.github.backstop.jdbc.ScriptedDriver;
import io.github.backstop.jdbc.ScriptedDriver.Script;
import io.github.backstop.platform.recovery.RecoveryWait;
import io.github.backstop.testing.database.LoggedLines;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the search through sequences of faults leaves out: upgrades, operators, full disks and other transactions. */
class DatabaseMarkerTest {
    private static final String PAYARA = "com.sun.aas.instanceRoot";
    private static final Path RELEASED = Path.of("src/test/resources/released/0.7.0");
    private static final String OF_SHOP = "shop-fb54f3c5.database";

    @RegisterExtension
    final LoggedLines log = new LoggedLines();
    private final Script database = new Script();
    private final CompletingXADataSource source = new CompletingXADataSource();
    private final BranchId branch = new BranchId(UUID.randomUUID().hashCode(), "AQ==", "AQ==");
    private final List<XAConnection> connections = new ArrayList<>();
    private Path directory;
    private Path marker;

    private final class Recovery implements RecoveryResourceHandler, Callable<Xid[]> {
        @Override
        public Xid[] call() throws SQLException, XAException {
            return connect().recover(XAResource.TMSTARTRSCAN);
        }
    }

    @BeforeEach
    void startPayara(@TempDir Path server) throws IOException {
        System.setProperty(PAYARA, server.toString());
        directory = Files.createDirectory(server.resolve("backstop"));
        marker = directory.resolve(OF_SHOP);
        ScriptedDriver.BY_DATABASE.put("marked", database);
        source.setUniqueName("shop");
        source.setXaDataSourceClass(ScriptedDriver.class.getName());
        source.setDatabaseName("marked");
    }

    @AfterEach
    void leavePayara() throws SQLException {
        System.clearProperty(PAYARA);
        for (XAConnection connection : connections) {
            connection.close();
        }
    }

    @Test
    void onlyTheFirstTransactionWrites() throws Exception {
        XAResource resource = connect();
        assertThat(directory).isEmptyDirectory();
        resource.prepare(branch);
        assertThat(marker).hasSameBinaryContentAs(RELEASED.resolve(OF_SHOP));
        resource.commit(branch, false);

        Files.delete(marker);
        transact();

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aTransactionDuringTheStopHasTheMarkerUntilItEnds() throws Exception {
        transact();
        stopServer();
        assertThat(marker).doesNotExist();

        XAResource resource = connect();
        resource.prepare(branch);
        assertThat(marker).exists();
        resource.commit(branch, false);
        assertThat(marker).doesNotExist();
    }

    @Test
    void aCrashsMarkerOutlastsTransactionsAndScansUntilRecoveryHasEnded() throws Exception {
        leftByCrash(OF_SHOP);
        transact();
        connect().recover(XAResource.TMSTARTRSCAN);
        FutureTask<Boolean> keptDuringRecovery = new FutureTask<>(() -> {
            new Recovery().call();
            stopServer();
            return Files.exists(marker);
        });
        inThread(keptDuringRecovery).join();
        assertThat(keptDuringRecovery.get()).isTrue();

        stopServer();
        assertThat(marker).doesNotExist();
    }

    @Test
    void anOutcomeThatCannotBeSavedKeepsTheMarkerUntilItIsDone() throws Exception {
        XAResource resource = connect();
        resource.prepare(branch);
        Path obstacle = Files.createFile(directory.resolve("jdbc"));
        database.code = XAException.XAER_RMFAIL;
        assertThatThrownBy(() -> resource.commit(branch, false)).isInstanceOf(XAException.class);
        Files.delete(obstacle);

        stopServer();
        assertThat(marker).exists();
        database.code = null;
        await().until(() -> Files.notExists(marker));
    }

    @Test
    void markersHoldUpNoOtherDatabase() throws Exception {
        leftByCrash(OF_SHOP);
        leftByCrash("QM1.active");
        source.setUniqueName("Shop");
        database.down = true;

        assertThatThrownBy(new Recovery()::call).isInstanceOf(SQLException.class);
    }

    /** Up to 0.6.0 a crash left only the second file. Of a database's own, the name alone counts. */
    @ParameterizedTest
    @ValueSource(strings = {OF_SHOP, "QM1.active"})
    void recoveryWaitsUntilAnOperatorGivesTheDatabaseUp(String left) throws Exception {
        Files.writeString(directory.resolve(left), "\nQM1");
        database.down = true;
        FutureTask<Xid[]> recovery = new FutureTask<>(new Recovery());
        inThread(recovery);
        await().untilAsserted(() -> assertThat(RecoveryWait.all(ManagementFactory.getPlatformMBeanServer()))
                .singleElement().asString().contains("database shop", "down", "delete " + marker + ","));

        Files.delete(marker);

        assertThatThrownBy(recovery::get).hasCauseInstanceOf(SQLException.class);
        database.down = false;
        transact();
        assertThat(marker).as("for the next crash").exists();
        stopServer();
        assertThat(marker).doesNotExist();
    }

    @Test
    void aMarkerThatCannotBeWrittenIsReportedOnceAndTriedAgain() throws Exception {
        Files.delete(directory);
        Files.createFile(directory);
        transact();
        transact();
        assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP6000W")).singleElement().asString()
                .contains(marker.toString());

        Files.delete(directory);
        transact();
        assertThat(marker).exists();
    }

    private XAResource connect() throws SQLException {
        XAConnection connection = source.getXAConnection();
        connections.add(connection);
        return connection.getXAResource();
    }

    private void transact() throws SQLException, XAException {
        XAResource resource = connect();
        resource.prepare(branch);
        resource.commit(branch, false);
    }

    private void leftByCrash(String file) throws IOException {
        Files.copy(RELEASED.resolve(file), directory.resolve(file));
    }

    private static void stopServer() {
        DatabaseMarker.of("shop", System.getProperties()).orElseThrow().stop();
    }

    private static Thread inThread(Runnable task) {
        Thread thread = new Thread(task);
        thread.start();
        return thread;
    }
}
