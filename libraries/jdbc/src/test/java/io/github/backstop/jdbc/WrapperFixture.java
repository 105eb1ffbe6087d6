// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.jdbc.internal.BranchId;
import io.github.backstop.testing.database.Branch;
import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import io.github.backstop.testing.database.LoggedLines;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A wrapper with a name and a state directory of its own for each test, and the views that an operator has of it. */
abstract class WrapperFixture {
    @RegisterExtension
    final LoggedLines log = new LoggedLines();
    final String name = "db-" + UUID.randomUUID();
    @TempDir
    Path state;

    CompletingXADataSource wrapper(String className) {
        CompletingXADataSource source = new CompletingXADataSource();
        source.setUniqueName(name);
        source.setXaDataSourceClass(className);
        source.setStateDirectory(state.toString());
        source.setWatchSeconds(1);
        return source;
    }

    CompletingXADataSource wrapper(DatabaseProduct product, int port, String database) {
        CompletingXADataSource source = wrapper(product.xaClass);
        if (product == DatabaseProduct.DERBY) {
            source.setServerName("127.0.0.1");
            source.setPortNumber(port);
            source.setDatabaseName(database);
        } else {
            source.setUrl(product.url(port, database));
        }
        source.setUser(DatabaseServer.USER);
        source.setPassword(DatabaseServer.PASSWORD);
        return source;
    }

    static BranchId newId() {
        byte[] unique = UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8);
        return new BranchId(1, Base64.getEncoder().encodeToString(unique), "AQ==");
    }

    static Branch insert(XADataSource source, String row) throws SQLException, XAException {
        return Branch.insert(source.getXAConnection(), newId(), row);
    }

    List<Path> files() {
        return Stream.ofNullable(state.resolve("jdbc").toFile().listFiles()).flatMap(Stream::of).map(File::toPath)
                .toList();
    }

    void awaitCompleter() {
        await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> assertThat(files()).isEmpty());
    }

    void awaitLog(String id) {
        await().until(() -> log.lines().stream().anyMatch(line -> line.startsWith(id) && line.contains(name)));
    }

    /** Returns the MXBean's entries for this test's database, and for unreadable files. */
    List<String> shown(String attribute) throws JMException {
        MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();
        ObjectName bean = jmx.queryNames(new ObjectName("io.github.backstop:type=DatabaseTransactions,*"), null)
                .iterator().next();
        return Stream.of((CompositeData[]) jmx.getAttribute(bean, attribute))
                .filter(entry -> List.of(name, "").contains((String) entry.get("database")))
                .map(entry -> entry.get("outcome") + " " + entry.get("xid") + " " + entry.get("lastFailure")).toList();
    }
}
