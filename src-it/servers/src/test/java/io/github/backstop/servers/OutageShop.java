// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.outages.Entities;
import io.github.backstop.servers.outages.ShopBean;
import io.github.backstop.testing.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Payara Micro 7 with PostgreSQL and a {@link ShopBean} on each port. A port reads the queue of its own name. */
final class OutageShop {
    private static final String SET_UP = """
            create-jdbc-connection-pool --restype javax.sql.XADataSource --maxpoolsize 64 \
            --isconnectvalidatereq=true --validationmethod table --validationtablename pg_am \
            --datasourceclassname io.github.backstop.postgresql.BackstopXADataSource --property \
            serverName=127.0.0.1:portNumber=%d:databaseName=postgres:user=ledger:password=ledger shop
            create-jdbc-resource --connectionpoolid shop jdbc/shop
            deploy shop.jar""";

    final ChaosDatabase database = new ChaosDatabase();
    final ClientQueues queues;
    private final Map<String, String> settings;
    private final Map<String, List<String>> sent = new HashMap<>();
    private ServerProcess server;
    private ServerPorts ports;

    /** @param settings of each port, as pairs of name=value with spaces between them */
    OutageShop(Map<String, String> settings) throws IOException, SQLException {
        this.settings = settings;
        queues = new ClientQueues("QM1", settings.keySet().stream()
                .map("DEFINE QLOCAL(%1$s) BOTHRESH(0) BOQNAME(%1$s.BACKOUT)\nDEFINE QLOCAL(%1$s.BACKOUT)\n"::formatted)
                .collect(joining()) + "ALTER QMODEL(SYSTEM.DURABLE.MODEL.QUEUE) BOTHRESH(0) BOQNAME(TOPIC.BACKOUT)");
    }

    void start() throws IOException, SQLException, URISyntaxException {
        database.execute("""
                create table account (id integer primary key, balance integer default 0, version integer default 1);
                create table invoice (input text primary key);
                alter role ledger set lock_timeout = '500ms'""");
        Site site = Site.prepare("PartialOutageIT", System.getProperty("servers.client"), queues.port(), List.of());
        ChaosDatabase.copyLibraries(site);
        writeApplication(site.directory().resolve("shop.jar"));
        server = PayaraMicro.launch(Payara7.java(), Payara7.jar(), site, site.guide("payara/first-port.asadmin",
                "shop.asadmin", "hostName=localhost", "hostName=127.0.0.1", "deploy orders.jar",
                SET_UP.formatted(database.port())), FreePorts.one(), "--addlibs",
                "postgresql.jar" + File.pathSeparator + "backstop-postgresql.jar");
        PayaraMicro.awaitStart(server);
        assertThat(server.output().lines()).as("refused settings").noneMatch(line -> line.contains("BSTP0101E"));
        ports = ServerPorts.of(server.java());
        await().untilAsserted(() -> assertThat(settings.keySet()).allSatisfy(name ->
                assertThat(port(name).state()).as("%s: %s", name, port(name).text("Reason")).isEqualTo("STARTED")));
    }

    private void writeApplication(Path file) throws IOException {
        new Archive().classes("", ShopBean.class, Entities.class)
                .text("META-INF/ejb-jar.xml", BeanDescriptors.ejbJar(settings.keySet().stream()
                        .map(port -> BeanDescriptors.bean(port, ShopBean.class, "Container", settings.get(port)))))
                .text("META-INF/glassfish-ejb-jar.xml", BeanDescriptors.glassFish(settings.keySet()))
                .text("META-INF/persistence.xml", BeanDescriptors.persistence("jdbc/shop")).write(file);
    }

    ServerPort port(String name) {
        return ports.port(name);
    }

    /** Returns how often the port has paused since the server started. */
    long pauses(String port) {
        return server.output().lines().filter(line -> line.contains("BSTP1700W port " + port + ":")).count();
    }

    /** Numbers the next messages of a port, and returns their texts. */
    List<String> texts(String port, int count, IntFunction<String> work) {
        List<String> earlier = sent(port);
        List<String> texts = IntStream.range(0, count)
                .mapToObj(i -> port + " " + (earlier.size() + i) + " " + work.apply(i)).toList();
        earlier.addAll(texts);
        return texts;
    }

    List<String> send(String port, int count, IntFunction<String> work) {
        List<String> texts = texts(port, count, work);
        queues.send(port, texts);
        return texts;
    }

    List<String> sent(String port) {
        return sent.computeIfAbsent(port, first -> new ArrayList<>());
    }

    List<String> booked(String port) throws SQLException {
        return database.rows().stream().filter(row -> row.startsWith(port + " ")).toList();
    }

    List<String> moved(String port) {
        return queues.texts(port + ".BACKOUT");
    }

    void stop() throws IOException, SQLException {
        try (database; queues; ServerProcess running = server) {
            if (ports != null) {
                ports.close();
            }
        }
    }
}
