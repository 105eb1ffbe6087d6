// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.adminit;

import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.WildFlyPasswords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An Open Liberty or a WildFly, set up with the distribution's files as their comments say. */
final class ShippedServer implements AutoCloseable {
    static final String OPERATOR = "operator";

    private static final Path SETUP = Installation.TARGET.resolve("../../../tools/distribution/src/dist/setup");
    private static final Path WILDFLY = Path.of(System.getProperty("it.wildfly"));
    private static final Path LIBERTY = Path.of(System.getProperty("it.liberty"));
    private static final int WILDFLY_HTTP = 8080;
    private static final int WILDFLY_MANAGEMENT = 9990;

    final int port = FreePorts.one();
    final Path home;

    private final int queueManagerPort;
    private final List<String> options = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1"));
    private Program program;

    ShippedServer(Path home, int queueManagerPort) throws IOException {
        this.home = home;
        this.queueManagerPort = queueManagerPort;
        Path deploy = Files.createDirectories(home.resolve("deploy"));
        for (String archive : List.of("backstop.rar", "backstop-no-rar.ear", "sample.jar")) {
            Files.copy(Installation.ARCHIVES.resolve(archive), deploy.resolve(archive));
        }
    }

    static String queues() throws IOException {
        return Files.readString(SETUP.resolve("queues.mqsc"));
    }

    static Path alertRules() {
        return SETUP.resolve("prometheus/backstop-rules.yml").normalize();
    }

    String console() {
        return "http://127.0.0.1:" + port + "/backstop/";
    }

    /** Sets system properties, each given as {@code name=value} without {@code backstop.}. */
    void set(String... properties) {
        Stream.of(properties).forEach(property -> options.add("-Dbackstop." + property));
    }

    void signInWith(Keycloak provider, Certificate itsCertificate) throws IOException {
        options.addAll(itsCertificate.trustedByJvm());
        set("login.oidc.issuer=" + provider.issuer(), "login.oidc.clientId=backstop",
                "login.oidc.clientSecretFile=" + Files.writeString(home.resolve("secret"), Keycloak.SECRET));
    }

    /** Creates the server at the first call. The elements go into a drop-in. */
    void startLiberty(String elements) throws IOException {
        Path server = home.resolve("usr/servers/shop");
        Map<String, String> environment = Map.of("WLP_USER_DIR", home.resolve("usr").toString(),
                "JAVA_HOME", Program.JDK_25.toString());
        if (!Files.exists(server)) {
            new Program(home.resolve("create.log"), environment, "bash", LIBERTY.resolve("bin/server"), "create",
                    "shop").awaitSuccess();
            Files.writeString(server.resolve("server.xml"),
                    shipped("liberty.xml").replace("\"9080\"", "\"" + port + "\""));
            Files.writeString(server.resolve("server.env"), "\nBACKSTOP_HOME=" + home + "\nOPERATOR_PASSWORD="
                    + AccentedPort.PASSWORD + "\n", StandardOpenOption.APPEND);
        }
        Files.write(server.resolve("jvm.options"), options);
        Files.writeString(Files.createDirectories(server.resolve("configDropins/overrides")).resolve("test.xml"),
                "<server>" + elements + "</server>");
        program = new Program(Files.createTempFile(home, "server", ".log"), environment, "bash",
                LIBERTY.resolve("bin/server"), "run", "shop");
    }

    /** On a busy machine, Liberty calls itself ready before its applications are. */
    void awaitLiberty(String application) throws IOException {
        for (String name : List.of("backstop-no-rar", "sample", application)) {
            program.awaitReady("Application " + name + " started");
        }
    }

    void startWildFly(Path application) throws IOException {
        Map<String, String> environment = Map.of("JAVA_HOME", Program.JDK_25.toString());
        Path base = home.resolve("standalone");
        new Program(home.resolve("copy.log"), environment, "cp", "-R", WILDFLY.resolve("standalone"), base)
                .awaitSuccess();
        new Program(home.resolve("user.log"), environment, "bash", WILDFLY.resolve("bin/add-user.sh"), "-a", "-s",
                "-sc", base.resolve("configuration"), "-dc", base.resolve("configuration"), "-u", OPERATOR,
                "-p", AccentedPort.PASSWORD, "-g", "backstop-operator").awaitSuccess();
        WildFlyPasswords.rehash(base.resolve("configuration"), OPERATOR, AccentedPort.PASSWORD);
        int offset = port - WILDFLY_HTTP;
        program = new Program(home.resolve("server.log"), environment, Stream.concat(Stream.of("bash",
                WILDFLY.resolve("bin/standalone.sh"), "-c", "standalone-full.xml", "-Djboss.server.base.dir=" + base,
                "-Djboss.tx.node.id=shop-" + port, "-Djboss.socket.binding.port-offset=" + offset),
                options.stream().filter(one -> one.startsWith("-D"))).toArray());
        program.awaitReady("WFLYSRV0025");
        new Program(home.resolve("cli.log"), environment, "bash", WILDFLY.resolve("bin/jboss-cli.sh"), "--connect",
                "--controller=127.0.0.1:" + (WILDFLY_MANAGEMENT + offset), "--timeout=120000",
                "--file=" + Files.writeString(home.resolve("wildfly.cli"), shipped("wildfly.cli")
                        + "deploy \"" + application + "\"\n")).awaitSuccess();
    }

    private String shipped(String file) throws IOException {
        return Files.readString(SETUP.resolve(file)).replace("localhost", "127.0.0.1")
                .replace("1414", String.valueOf(queueManagerPort));
    }

    String output() throws IOException {
        return program.output();
    }

    /** As {@code kill -9}. */
    @Override
    public void close() {
        if (program != null) {
            program.close();
            program = null;
        }
    }
}
