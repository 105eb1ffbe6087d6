// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.description.server.Change;
import io.github.backstop.description.server.Interruption;
import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the driver reads from a server's files, and the operations with which it changes them. */
class UpdateTest {
    private static final String ADAPTER = "/subsystem=resource-adapters/resource-adapter=backstop";
    private static final String PORT = ADAPTER + "/admin-objects=\"OrderPort\"";
    private static final String SESSIONS = "listener-port.OrderPort.maximumSessions";

    private ReleasedServer server;

    @BeforeEach
    void setUp(@TempDir Path home) throws IOException {
        server = new ReleasedServer(home);
    }

    /** A pair without a value removes the property. */
    private static Change change(ServerObject before, String... pairs) {
        Map<String, String> properties = new LinkedHashMap<>(before.properties());
        Stream.of(pairs).map(pair -> pair.split("=", 2)).forEach(pair ->
                properties.compute(pair[0], (name, old) -> pair.length > 1 ? pair[1] : null));
        return new Change(Optional.of(before), Optional.of(before.withProperties(properties)), false);
    }

    private Interruption interruption(Change change) throws Exception {
        WildFlyDriver driver = server.driver();
        driver.read(List.of());
        return driver.interruption(change);
    }

    private void storeThePortAsInstallDoes() throws IOException {
        StringBuilder holders = new StringBuilder();
        for (String pair : List.of("listenerPort=LP.ORDERS", "destinationLookup=java:/jms/orders",
                "maximumSessions=1")) {
            String[] parts = pair.split("=");
            String holder = "listener-port.OrderPort." + parts[0];
            server.change(parts[0] + "\">" + parts[1], parts[0] + "\">${" + holder + ": }");
            holders.append("<property name='").append(holder).append("' value='").append(parts[1]).append("'/>");
        }
        server.change("<management>", "<system-properties>" + holders + "</system-properties><management>");
    }

    @Test
    void objectsAreReadInTheFilesSpelling() throws Exception {
        assertThat(server.read(Kind.PORT, "lp/orders").properties()).isEqualTo(
                Map.of("listenerPort", "LP.ORDERS", "destinationLookup", "jms/orders", "maximumSessions", "1"));
        assertThat(server.read(Kind.DATA_SOURCE, "jdbc/shop").properties()).containsEntry("poolName", "shop")
                .containsEntry("socketTimeout", "60").containsEntry("password", "${env.DB_PASSWORD}");

        server.change("<security user-name=\"${env.DB_USER}\" password=\"${env.DB_PASSWORD}\"/>",
                "<security><user-name>older</user-name></security>");
        assertThat(server.read(Kind.DATA_SOURCE, "jdbc/shop").property("user")).isEqualTo("older");
    }

    @Test
    void aSettingThatInstallHasStoredChangesWithoutAReload() throws Exception {
        storeThePortAsInstallDoes();
        ServerObject port = server.read(Kind.PORT, "lp/orders");
        Change change = change(port, "maximumSessions=2", "retryFor=60");

        assertThat(interruption(change)).isEqualTo(Interruption.PORT);
        assertThat(server.update(false, List.of(), change).resources()).containsExactly(
                "/system-property=" + SESSIONS + ":write-attribute(name=value, value=\"2\")",
                "/system-property=listener-port.OrderPort.retryFor:add(value=\"60\")",
                PORT + "/config-properties=retryFor:add(value=\"${listener-port.OrderPort.retryFor: }\")");
        assertThat(server.update(false, List.of(), change(port, "maximumSessions")).resources())
                .containsExactly("/system-property=" + SESSIONS + ":remove");
        assertThat(interruption(change(port, "destinationLookup=jms/other"))).isEqualTo(Interruption.ALL_PORTS);
    }

    @Test
    void aValueOnTheObjectItselfNeedsOneRestart() throws Exception {
        ServerObject port = server.read(Kind.PORT, "lp/orders");
        Change change = change(port, "maximumSessions=2");

        assertThat(interruption(change(port, "retryFor=60"))).isEqualTo(Interruption.PORT);
        assertThat(interruption(change)).isEqualTo(Interruption.RESTART);
        assertThat(server.update(true, List.of(), change).resources()).containsSubsequence(
                PORT + "/config-properties=maximumSessions:remove",
                PORT + "/config-properties=maximumSessions:add(value=\"${" + SESSIONS + ": }\")");
    }

    @Test
    void anyRestartPreparesAnAdoptedPortForChangesWithoutOne() throws Exception {
        List<ServerObject> port = List.of(server.read(Kind.PORT, "lp/orders"));

        assertThat(server.update(false, port).resources()).isEmpty();
        assertThat(server.update(true, port).resources()).contains("/system-property=" + SESSIONS + ":add(value=\"1\")",
                PORT + "/config-properties=maximumSessions:add(value=\"${" + SESSIONS + ": }\")");

        storeThePortAsInstallDoes();
        assertThat(server.update(true, port).resources()).isEmpty();
    }

    @Test
    void aRemovedPortIsEmptiedAtOnceAndDeletedAtTheNextRestart() throws Exception {
        storeThePortAsInstallDoes();
        Change removal = new Change(Optional.of(server.read(Kind.PORT, "lp/orders")), Optional.empty(), false);

        assertThat(interruption(removal)).isEqualTo(Interruption.NOTHING);
        assertThat(server.update(false, List.of(), removal).archives()).hasSize(3)
                .allMatch(line -> line.matches("/system-property=.*:remove"));

        server.change("<property name='listener-port", "<property name='other");
        assertThat(server.driver().read(List.of())).noneMatch(object -> object.kind() == Kind.PORT);
        assertThat(server.update(true, List.of()).resources()).containsExactly(PORT + ":remove");
    }

    @Test
    void aFactoryKeepsItsPoolAndRecoveryFollowsItsLogin() throws Exception {
        ServerObject factory = server.read(Kind.FACTORY, "jms/backstop");
        ServerObject adapter = server.read(Kind.ADAPTER, "backstop");
        String pool = ADAPTER + "/connection-definitions=\"backstop\"";
        Change ofAdapter = change(adapter, "userName=other");

        assertThat(server.update(true, List.of(adapter), change(factory, "userName=own")).resources()).containsExactly(
                pool + ":write-attribute(name=recovery-username, value=\"own\")",
                pool + "/config-properties=userName:add(value=\"own\")");
        assertThat(server.update(true, List.of(ofAdapter.object(), factory), ofAdapter).resources())
                .contains(pool + ":write-attribute(name=recovery-username, value=\"other\")");
    }

    @Test
    void eachDriverGetsANewModuleAndTheOldOnesStay() throws Exception {
        ServerObject source = server.read(Kind.DATA_SOURCE, "jdbc/shop");
        List<String> modules = new ArrayList<>();
        for (String build : List.of("first", "second")) {
            ServerObject after = source.withFiles(List.of(server.write("postgresql.jar", build)));
            List<String> lines = server.update(true, List.of(),
                    new Change(Optional.of(source), Optional.of(after), true)).resources();
            assertThat(lines).contains("/subsystem=datasources/xa-data-source=shop:write-attribute(name=driver-name, "
                    + "value=shop)").noneMatch(line -> line.matches(".*(=shop|=postgresql):remove"));
            modules.add(lines.get(0).replaceFirst(".*driver-module-name=(.*)\\)", "$1"));
        }

        DriverModules directory = new DriverModules(server.home.resolve("modules"));
        assertThat(directory.jars(modules.get(0)).get(0)).hasContent("first");
        assertThat(directory.jars(modules.get(1)).get(0)).hasContent("second");
    }

    @Test
    void anotherTeamsDriverIsNotReplaced() {
        ServerObject source = ServerObject.of(Kind.DATA_SOURCE, "jdbc/new", Map.of("poolName", "h2"));
        Change addition = new Change(Optional.empty(), Optional.of(source), true);

        assertThatThrownBy(() -> server.update(false, List.of(), addition))
                .hasMessageContaining("another JDBC driver with the name h2");
    }

    @Test
    void anApplicationOutsideTheFileIsListedIfItsBeansUseTheAdapter() throws Exception {
        for (String adapter : List.of("backstop.rar", "activemq-ra")) {
            Path content = server.write(ReleasedServer.SAMPLE, "");
            try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(content))) {
                jar.putNextEntry(new ZipEntry("META-INF/jboss-ejb3.xml"));
                jar.write(("<r:resource-adapter-name>" + adapter + "</r:resource-adapter-name>")
                        .getBytes(StandardCharsets.UTF_8));
            }
            assertThat(server.driver().read(List.of())).filteredOn(object -> object.kind() == Kind.APPLICATION)
                    .hasSize(adapter.startsWith("backstop") ? 1 : 0);
        }
    }
}
