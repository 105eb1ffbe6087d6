// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.mdb;

import io.github.backstop.bench.broker.MqClient;
import io.github.backstop.bench.mdb.app.EmptyBean;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/** A queue manager, a PostgreSQL instance behind a proxy, and Payara Micros that have the console and equal ports. */
final class FleetTestbed implements AutoCloseable {
    private static final String PASSWORD = UUID.randomUUID().toString();

    private final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("BENCH").start();
    private final DatabaseServer postgres = DatabaseProduct.POSTGRESQL.create();
    private final LatencyProxy proxy = new LatencyProxy(postgres.port());
    private final JMSContext sender = MqClient.factory(queueManager.port()).createContext();
    private final List<PayaraMicro> servers = new ArrayList<>();
    private final List<Receiver> ports;
    private final Path logs;

    FleetTestbed(Path logs, int size) throws IOException, JMSException {
        this.logs = Files.createDirectories(logs);
        ports = IntStream.range(0, size).mapToObj(i -> new Receiver(Receiver.Kind.PRODUCTION, 1, "P" + i, Map.of()))
                .toList();
        queueManager.mqsc("DEFINE QLOCAL(DLQ)\nALTER QMGR DEADQ(DLQ)");
        ports.forEach(port -> queueManager.mqsc("DEFINE QLOCAL(%1$s) BOQNAME(%1$s.BOQ)%nDEFINE QLOCAL(%1$s.BOQ)"
                .formatted(port.queue())));
    }

    /** @param archives the directory of a release's backstop.rar and backstop-console.war */
    PayaraMicro addServer(Path archives) throws IOException {
        Path directory = Files.createTempDirectory(logs, "payara");
        BeanArchive.write(directory.resolve("beans.war"), ports, EmptyBean.class);
        // Healthy ports never call the webhook, but with one the console looks for troubles.
        Files.writeString(directory.resolve("system.properties"), """
                backstop.journal.dataSource=jdbc/journal
                backstop.journal.serverName=server%d
                backstop.webhook.url=http://127.0.0.1:%d/
                """.formatted(servers.size(), FreePorts.one()));
        Files.writeString(directory.resolve("password"), "AS_ADMIN_USERPASSWORD=" + PASSWORD);
        Files.writeString(directory.resolve("user.asadmin"),
                "create-file-user --passwordfile password --groups backstop-operator operator");
        String commands = """
                create-jdbc-connection-pool --restype javax.sql.DataSource \
                --datasourceclassname org.postgresql.ds.PGSimpleDataSource --steadypoolsize 2 \
                --isconnectvalidatereq=true --validationmethod table --validationtablename pg_am \
                --property serverName=127.0.0.1:portNumber=%d:databaseName=postgres:user=%s:password=%s journal
                create-jdbc-resource --connectionpoolid journal jdbc/journal
                create-resource-adapter-config --property hostName=127.0.0.1:port=%d backstop
                deploy "%s"
                deploy --contextroot backstop "%s"
                deploy beans.war
                """.formatted(proxy.port(), DatabaseServer.USER, DatabaseServer.PASSWORD,
                queueManager.port(), archives.resolve("backstop.rar"), archives.resolve("backstop-console.war"));
        PayaraMicro server = new PayaraMicro(directory, commands, "--systemproperties", "system.properties",
                "--addlibs", DatabaseServer.jarOf("org.postgresql.Driver").toString(),
                "--postdeploycommandfile", "user.asadmin");
        servers.add(server);
        return server;
    }

    void awaitStart() throws Exception {
        for (PayaraMicro server : servers) {
            Testbed.await("the server's start", () -> server.hasLogged("ready in"));
            if (server.hasLogged("Boot Command deploy failed")) {
                throw new IllegalStateException("a deployment failed; see server.log in " + logs);
            }
        }
        Testbed.await("the ports' start", () -> number("select count(*) from backstop_port where state = 'STARTED'")
                == (long) servers.size() * ports.size());
    }

    PayaraMicro first() {
        return servers.get(0);
    }

    static String check(PayaraMicro server, boolean wholeFleet) throws IOException, InterruptedException {
        return server.get("/backstop/api/check" + (wholeFleet ? "?scope=fleet" : ""), "operator:" + PASSWORD);
    }

    void sendToEachPort() {
        ports.forEach(port -> sender.createProducer().send(sender.createQueue(port.queue()), "order"));
    }

    void awaitPublishedCommits(int each) throws Exception {
        Testbed.await("the published commits",
                () -> number("select count(*) from backstop_port where committed = " + each) == ports.size());
    }

    void databaseRoundTrip(int millis) {
        proxy.roundTrip(millis);
    }

    double databaseConnections() {
        return proxy.connections();
    }

    double logMegabytes() throws SQLException {
        return number("select pg_current_wal_insert_lsn() - '0/0'") / 1e6;
    }

    double cpuSeconds() throws IOException, InterruptedException {
        return Long.parseLong(first().ask("jvm", "type", "OperatingSystem", "name", "ProcessCpuTime")) / 1e9;
    }

    double allocatedMegabytes() throws IOException, InterruptedException {
        return Long.parseLong(first().ask("jvm", "type", "Threading", "name", "TotalThreadAllocatedBytes")) / 1e6;
    }

    private long number(String query) throws SQLException {
        return Long.parseLong(postgres.sql("postgres", query).get(0));
    }

    @Override
    public void close() throws IOException {
        try (queueManager; postgres; proxy; sender) {
            servers.forEach(PayaraMicro::close);
        }
    }
}
