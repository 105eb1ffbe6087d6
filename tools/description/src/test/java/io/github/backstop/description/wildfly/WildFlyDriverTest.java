// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.wildfly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.description.server.ServerObject;
import io.github.backstop.description.server.ServerObject.Kind;
import io.github.backstop.description.server.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the driver refuses before it changes anything. */
class WildFlyDriverTest {
    private static final String NODE_ID = "-Djboss.tx.node.id=shop-1";
    private static final Work RESTART = new Work(List.of(), List.of(), Map.of(), Set.of(), true);

    private ReleasedServer server;
    private Process process;

    @BeforeEach
    void setUp(@TempDir Path temporary) throws IOException {
        server = new ReleasedServer(temporary.resolve("wild fly"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (process != null) {
            process.destroyForcibly().waitFor();
        }
    }

    /** Starts a process that only has a server's command line, which is longer than Java would read. */
    private void run(String jvmOption, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of("sh", "-c", "echo; read line", "-Dlong=" + "x".repeat(5000),
                jvmOption, "org.jboss.as.standalone", "-Djboss.server.base.dir=" + server.home.resolve("standalone")));
        words.addAll(List.of(options));
        process = new ProcessBuilder(words).start();
        assertThat(process.getInputStream().read()).isEqualTo('\n');
    }

    @Test
    void aStoppedServerIsNotStartedWithoutItsOptions() {
        assertThatThrownBy(() -> server.driver().validate(RESTART))
                .hasMessageContaining("cannot see its start options");
        assertThatCode(() -> server.driver(NODE_ID).validate(RESTART)).doesNotThrowAnyException();
    }

    @Test
    void aRunningServerKeepsItsOptions() throws Exception {
        run("-Xmx1g", "-c", "standalone-full.xml", NODE_ID, "-Djboss.socket.binding.port-offset=100", "-b=127.0.0.2");

        assertThat(server.driver().isRunning()).isTrue();
        assertThat(server.driver().console()).hasToString("http://127.0.0.2:8180/backstop/");
        assertThatCode(() -> server.driver().validate(RESTART)).doesNotThrowAnyException();
        assertThatThrownBy(() -> server.driver("-b=127.0.0.1").validate(RESTART)).hasMessageContaining(NODE_ID);
    }

    @Test
    void aNodeIdFromAnotherShellsEnvironmentIsNotLost() throws Exception {
        run(NODE_ID, "-c", "standalone-full.xml");
        assertThatThrownBy(() -> server.driver().validate(RESTART)).hasMessageContaining("has the node id shop-1");

        server.write("bin/standalone.conf", "JAVA_OPTS=\"$JAVA_OPTS " + NODE_ID + "\"\n");
        assertThatCode(() -> server.driver().validate(RESTART)).doesNotThrowAnyException();
    }

    /** The file is stored data, so each later release must read this form. */
    @Test
    void theOptionsOfTheLastStartOutlastAKill() throws Exception {
        server.write("standalone/backstop-install/wildfly-start.txt",
                "/\nshop-1\n-c\nstandalone-full.xml\n" + NODE_ID + "\n-Djboss.http.port=9000\n");

        assertThat(server.driver().console()).hasToString("http://127.0.0.1:9000/backstop/");
        assertThatCode(() -> server.driver().validate(RESTART)).doesNotThrowAnyException();
        assertThatThrownBy(() -> server.driver("-Djboss.tx.node.id=shop-2").validate(RESTART))
                .hasMessageContaining("has the node id shop-1");
    }

    @Test
    void aNodeIdFromAServicesEnvironmentIsNotLostAfterACrash() throws Exception {
        run(NODE_ID, "-c", "standalone-full.xml");
        new WildFlyServer(new WildFlyHome(server.location()), List.of()).rememberLaunch(false);
        stop();

        assertThatThrownBy(() -> server.driver().validate(RESTART)).hasMessageContaining("has the node id shop-1");
        assertThatCode(() -> server.driver(NODE_ID).validate(RESTART)).doesNotThrowAnyException();
    }

    @Test
    void anotherApplicationsOperatorKeepsItsPassword() throws Exception {
        Work work = new Work(List.of(), List.of(), Map.of(Work.OPERATOR_PASSWORD, "pw"),
                Set.of(Work.OPERATOR_PASSWORD), true);
        server.write("standalone/configuration/application-users.properties", "operator=old\n");
        server.write("standalone/configuration/application-roles.properties", "operator=clerk\n");
        assertThatThrownBy(() -> server.driver(NODE_ID).validate(work)).hasMessageContaining("has a user operator");

        server.write("standalone/configuration/application-roles.properties", "operator=clerk,backstop-operator\n");
        assertThatCode(() -> server.driver(NODE_ID).validate(work)).doesNotThrowAnyException();
    }

    @Test
    void aServerThatRunsWithAnotherFileIsRefused() throws Exception {
        run("-Xmx1g");

        assertThatThrownBy(() -> server.driver().read(List.of())).hasMessageContaining("runs with standalone.xml");
    }

    @ParameterizedTest
    @CsvSource({"-Djboss.server.data.dir=/elsewhere, jboss.server.data.dir", "--admin-only, --admin-only",
        "--read-only-server-config=a.xml, --read-only-server-config"})
    void aLayoutInWhichAChangeWouldBeLostIsRefused(String option, String refusal) {
        assertThatThrownBy(() -> server.driver(option).validate(RESTART)).hasMessageContaining(refusal);
    }

    @Test
    void whatWouldCollideIsRefused() throws Exception {
        WildFlyDriver driver = server.driver(NODE_ID);
        Path scanned = server.write("standalone/deployments/backstop.rar", "");
        assertThatThrownBy(() -> driver.validate(RESTART)).hasMessageContaining("scanner deploys");
        Files.delete(scanned);

        server.write("bin/standalone.conf", "export MQ_PASSWORD=own\n");
        assertThatThrownBy(() -> driver.validate(new Work(List.of(), List.of(), Map.of("MQ_PASSWORD", "sesame"),
                Set.of("MQ_PASSWORD"), true))).hasMessageContaining("sets MQ_PASSWORD");

        server.change("sample.jar", "backstop.ear");
        assertThatThrownBy(() -> driver.validate(RESTART)).hasMessageContaining("runs backstop.ear");
    }

    @ParameterizedTest
    @CsvSource({"PORT, lp/orders, maximumSessions", "FACTORY, jms/backstop, hostName",
        "DESTINATION, jms/orders, baseQueueName"})
    void aMisspeltNameIsNotTakenIntoARestart(Kind kind, String name, String property) throws Exception {
        ServerObject object = server.read(kind, name);
        Map<String, String> typed = new HashMap<>(object.properties());
        typed.put(property + "s", "1");
        List<ServerObject> misspelt = List.of(object.withProperties(typed));
        WildFlyDriver driver = server.driver(NODE_ID);

        assertThatThrownBy(() -> driver.validate(new Work(List.of(), misspelt, Map.of(), Set.of(), true)))
                .hasMessageContainingAll(name, property + "s", "did you mean " + property + "?");
        assertThatCode(() -> driver.validate(new Work(List.of(), misspelt, Map.of(), Set.of(), false)))
                .doesNotThrowAnyException();
        assertThatCode(() -> driver.validate(new Work(List.of(), List.of(object), Map.of(), Set.of(), true)))
                .doesNotThrowAnyException();
    }

    @Test
    void onlyTheBootErrorsOfTheFilesApplicationsCount() throws Exception {
        ServerObject described = ServerObject.of(Kind.APPLICATION, "sample.jar", Map.of());
        ServerObject kept = ServerObject.of(Kind.APPLICATION, "reports.war", Map.of());
        Work work = new Work(List.of(), List.of(described, kept), Map.of(), Set.of(), true);
        WildFlyDriver driver = server.driver(NODE_ID);
        driver.read(List.of(described));

        assertThat(driver.namesOwnObject("\"address\" => [(\"deployment\" => \"reports.war\")]", work)).isFalse();
        assertThat(driver.namesOwnObject("\"address\" => [(\"deployment\" => \"sample.jar\")]", work)).isTrue();
    }

    @Test
    void aLineBreakDoesNotBecomeACommand() {
        ServerObject port = ServerObject.of(Kind.PORT, "lp/a", Map.of("description", "one\n:shutdown"));

        assertThatThrownBy(() -> server.driver(NODE_ID).validate(new Work(List.of(), List.of(port), Map.of(), Set.of(),
                true))).hasMessageContaining("line break or tab in description of lp/a");
    }

    @Test
    void theOperatorGetsAPasswordAndKeepsItsRoles() throws IOException {
        Path users = server.write("application-users.properties",
                "#$REALM_NAME=ApplicationRealm$\noperator=old\nann=1");
        Path roles = server.write("application-roles.properties", "operator=own\n");

        OperatorLogin.store(server.home, "pw");

        assertThat(users).hasContent("#$REALM_NAME=ApplicationRealm$\nann=1\noperator="
                + "e14115f02b1b23e2ae2ed21b63e42448");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(users))).isEqualTo("rw-------");
        assertThat(roles).hasContent("operator=own");
    }
}
