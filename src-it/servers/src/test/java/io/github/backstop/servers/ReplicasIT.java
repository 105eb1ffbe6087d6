// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.Manifest.Node;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the distribution's Kubernetes example without Kubernetes: each replica has a directory for its file system. */
@Tag("recovery")
class ReplicasIT {
    private static final Path EXAMPLE = SetupFiles.SHIPPED.resolve("kubernetes");
    private static final String PASSWORD = UUID.randomUUID().toString();
    private static final String TOKEN = UUID.randomUUID().toString();
    private static final String OUTPUT = "/opt/ol/wlp/output";

    private final Manifest manifest;

    ReplicasIT() throws IOException {
        manifest = Manifest.of(Files.readString(EXAMPLE.resolve("backstop.yaml")));
    }

    @Test
    void thePodMeetsTheRestrictedStandardAndIsNotTheFirstToBeEvicted() {
        Node container = manifest.container();

        assertThat(manifest.pod().text("securityContext.runAsNonRoot")).isEqualTo("true");
        assertThat(manifest.pod().text("securityContext.seccompProfile.type")).isEqualTo("RuntimeDefault");
        assertThat(container.text("securityContext.allowPrivilegeEscalation")).isEqualTo("false");
        assertThat(container.text("securityContext.capabilities")).isEqualTo("{drop=[ALL]}");
        assertThat(container.texts("resources.requests")).containsKeys("cpu", "memory");
        assertThat(manifest.object("PodDisruptionBudget", "orders").texts("spec.selector.matchLabels"))
                .isEqualTo(manifest.object("StatefulSet", "orders").texts("spec.template.metadata.labels"));
        assertThat(manifest.object("Secret", "orders").texts("stringData").values()).as("no known password")
                .containsOnly("");
    }

    @Test
    void twoReplicasPassTheCheckAndOnlyABrokenReleaseFailsAProbe() throws Exception {
        try (OrderBackend backend = new OrderBackend("ReplicasIT"); ChaosDatabase database = new ChaosDatabase()) {
            Site distribution = Distribution.unpack(backend.site().directory(), backend.site().mqPort());
            ChaosDatabase.copyDriver(distribution.directory().resolve("deploy"));
            backend.queueManager().mqsc(Files.readString(EXAMPLE.resolve("queues.mqsc")));
            createDatabases(database);
            Replica first = new Replica("orders-0", backend.site(), distribution, database.port());
            Replica second = new Replica("orders-1", backend.site(), distribution, database.port());
            second.write(manifest.mountPath("files") + "/roles.txt", "operator group claims LP.CLAIMS\n");

            try (ServerProcess one = first.start(); ServerProcess other = second.start()) {
                one.awaitOutput("CWWKF0011I");
                other.awaitOutput("CWWKF0011I");
                for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
                    await().untilAsserted(() -> assertThat(List.of(first.probe(probe), second.probe(probe)))
                            .containsOnly("UP"));
                }
                assertThat(other.output()).contains("BSTP2702W");
                assertThat(one.output()).doesNotContain("BSTP2702W", "BSTP2791W", "BSTP2300E");

                await().ignoreExceptions().untilAsserted(() -> assertThat(run(distribution, second, "check", "--fleet"))
                        .contains("Passed: 0 errors and 0 warnings for 1 port on 2 servers."));
                ordersOutlastAStoppedDatabase(backend, database, List.of(one, other));
                assertThat(first.metrics()).contains("backstop_port_");
                first.assertStateIsOnTheVolume();

                updateToABrokenRelease(distribution, first, one);
                assertThat(second.probe("readinessProbe")).as("the old release").isEqualTo("UP");
            }
        }
    }

    private static void updateToABrokenRelease(Site distribution, Replica replica, ServerProcess old) throws Exception {
        old.java().destroy();
        await().until(old::hasEnded);
        replica.write("/config/apps/order-service.jar", "truncated");
        try (ServerProcess updated = replica.start()) {
            // A single answer of UP would let the rollout go on.
            assertThat(await().ignoreExceptions().until(() -> replica.probe("readinessProbe"),
                    List.of("UP", "DOWN")::contains)).isEqualTo("DOWN");
            updated.awaitOutput("CWWKF0011I");
            await().until(() -> replica.metrics().contains("condition=\"missing\""));
            assertThat(replica.probe("readinessProbe")).isEqualTo("DOWN");
            assertThat(replica.probe("livenessProbe")).isEqualTo("UP");

            run(distribution, replica, "retire", "OrderPort");

            await().until(() -> replica.probe("readinessProbe").equals("UP"));
        }
    }

    private static void ordersOutlastAStoppedDatabase(OrderBackend backend, ChaosDatabase database,
            List<ServerProcess> servers) throws Exception {
        database.stop("fast");
        for (int i = 0; i < 20; i++) {
            backend.send("ORDERS.IN", "A" + i + ",BOLT,1");
        }
        await().until(() -> servers.stream().anyMatch(one -> one.output().contains("BSTP1700W")));
        database.start();

        await().untilAsserted(() -> assertThat(backend.texts("ORDERS.REPLY")).hasSize(20).doesNotHaveDuplicates());
        await().untilAsserted(() -> assertThat(orders(database)).isEqualTo(20));
        assertThat(backend.messages("ORDERS.BACKOUT")).isEmpty();
    }

    private static void createDatabases(ChaosDatabase database) throws IOException, SQLException {
        for (String name : List.of("orders", "backstop")) {
            database.execute("create user " + name);
            database.execute("create database " + name + " owner " + name + " encoding 'UTF8' template template0");
        }
        try (Connection connection = connect(database); Statement statement = connection.createStatement()) {
            statement.execute(Files.readString(OrderBackend.SETUP.resolve("schema.sql")));
        }
    }

    private static int orders(ChaosDatabase database) throws SQLException {
        try (Connection connection = connect(database); Statement statement = connection.createStatement();
                ResultSet count = statement.executeQuery("select count(*) from orders")) {
            return count.next() ? count.getInt(1) : 0;
        }
    }

    private static Connection connect(ChaosDatabase database) throws SQLException {
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + database.port() + "/orders?user=orders");
    }

    private static String run(Site distribution, Replica replica, String verb, String argument) {
        Command command = new Command(distribution.directory(), verb, "bin/backstop", verb, argument, "--url",
                "http://127.0.0.1:" + replica.httpPort + "/backstop", "--user", "operator", "--password-file",
                distribution.write(PASSWORD, "password"));
        command.run();
        return command.text();
    }

    /** What the image and the kubelet give one pod. */
    private final class Replica {
        private final int httpPort = FreePorts.one();
        private final Site root;
        private final Map<String, String> variables;

        Replica(String name, Site backend, Site distribution, int databasePort) throws IOException {
            root = new Site(Files.createDirectory(backend.directory().resolve(name)), backend.mqPort(), List.of());
            for (String line : Files.readAllLines(EXAMPLE.resolve("Containerfile"))) {
                if (line.startsWith("COPY ")) {
                    List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
                    String target = words.remove(words.size() - 1);
                    for (String file : words.subList(2, words.size())) {
                        copy(distribution.directory().resolve(file), target);
                    }
                }
            }
            copy(backend.directory().resolve("orders.p12"), manifest.mountPath("keys"));
            copy(backend.directory().resolve("trust.p12"), manifest.mountPath("keys"));
            manifest.object("ConfigMap", "orders-files").texts("data")
                    .forEach((file, text) -> write(manifest.mountPath("files") + "/" + file, text));
            variables = new HashMap<>(manifest.variables(name, Map.of("HTTP_HOST", "127.0.0.1",
                    "MQ_ADDRESSES", "127.0.0.1(" + backend.mqPort() + ")", "MQ_PASSWORD", OrderBackend.PASSWORD,
                    "MQ_STORE_PASSWORD", OrderBackend.STORE_PASSWORD, "DB_HOST", "127.0.0.1",
                    "DB_PORT", String.valueOf(databasePort), "DB_PASSWORD", PASSWORD, "JOURNAL_DB_PASSWORD", PASSWORD,
                    "OPERATOR_PASSWORD", PASSWORD, "BACKSTOP_METRICS_TOKEN", TOKEN)));
            variables.replaceAll((variable, value) -> value.startsWith("/") ? path(value).toString() : value);
            variables.putAll(Map.of("HTTP_PORT", String.valueOf(httpPort), "WLP_USER_DIR", path("/usr").toString(),
                    "WLP_OUTPUT_DIR", path(OUTPUT).toString()));
        }

        ServerProcess start() {
            return new Command(root.directory(), "server", "bash", Site.server("liberty").resolve("bin/server"), "run",
                    "defaultServer").with(CurrentJava.ENVIRONMENT).with(variables).start();
        }

        String probe(String name) throws IOException, InterruptedException {
            return Http.get(httpPort, manifest.container().text(name + ".httpGet.path"))
                    .replaceFirst("(?s)^\\{\"status\":\"(\\w+).*", "$1");
        }

        String metrics() throws IOException, InterruptedException {
            return Http.get(httpPort, "/backstop/metrics", "Authorization", "Bearer " + TOKEN);
        }

        void assertStateIsOnTheVolume() {
            assertThat(manifest.container().list("volumeMounts")).filteredOn(one -> one.text("name").equals("state"))
                    .extracting(mount -> path(mount.text("mountPath"))).hasSize(2).allMatch(Files::isDirectory);
        }

        void write(String file, String text) {
            root.write(text, path(file).toString());
        }

        private void copy(Path file, String directory) throws IOException {
            Files.copy(file, Files.createDirectories(path(directory)).resolve(file.getFileName()));
        }

        /** In the image, /config is a link to the server's directory. */
        private Path path(String inContainer) {
            return root.directory().resolve(inContainer.replaceFirst("^/config", "/usr/servers/defaultServer")
                    .substring(1));
        }
    }
}
