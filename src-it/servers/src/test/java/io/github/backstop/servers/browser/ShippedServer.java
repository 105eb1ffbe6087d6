// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import io.github.backstop.servers.Liberty;
import io.github.backstop.servers.ServerProcess;
import io.github.backstop.servers.Site;
import io.github.backstop.servers.WildFly;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** An Open Liberty or a WildFly, set up with the distribution's files as their comments say. */
final class ShippedServer implements AutoCloseable {
    static final String OPERATOR = "operator";

    private static final Path SETUP = Installation.TARGET.resolve("../../../tools/distribution/src/dist/setup");

    int port = FreePorts.one();
    final Path home;

    private final Site site;
    private final List<String> options = new ArrayList<>();
    private ServerProcess process;

    ShippedServer(Path home, int queueManagerPort) throws IOException {
        this.home = home;
        site = Site.in(home, queueManagerPort);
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
        Path server = home.resolve(Liberty.SERVER);
        if (!Files.exists(server)) {
            Liberty.command(site, "create", "create").run();
            Files.writeString(server.resolve("server.xml"),
                    shipped("liberty.xml").replace("\"9080\"", "\"" + port + "\""));
            Files.writeString(server.resolve("server.env"), "\nBACKSTOP_HOME=" + home + "\nOPERATOR_PASSWORD="
                    + AccentedPort.PASSWORD + "\n", StandardOpenOption.APPEND);
        }
        Files.write(server.resolve("jvm.options"), options);
        Files.writeString(Files.createDirectories(server.resolve("configDropins/overrides")).resolve("test.xml"),
                "<server>" + elements + "</server>");
        process = Liberty.command(site, "server", "run").start();
    }

    /** On a busy machine, Liberty calls itself ready before its applications are. */
    void awaitLiberty(String application) {
        for (String name : List.of("backstop-no-rar", "sample", application)) {
            process.awaitOutput("Application " + name + " started");
        }
    }

    /** WildFly chooses another {@link #port}. */
    void startWildFly(Path application) throws IOException {
        WildFly wildFly = new WildFly();
        process = wildFly.launch(site, options.toArray(String[]::new));
        port = wildFly.httpPort();
        wildFly.addUser(site, OPERATOR, AccentedPort.PASSWORD, "backstop-operator");
        wildFly.configure(site, Files.writeString(home.resolve("wildfly.cli"),
                shipped("wildfly.cli") + "deploy \"" + application + "\"\n"));
    }

    private String shipped(String file) throws IOException {
        return Files.readString(SETUP.resolve(file)).replace("localhost", "127.0.0.1")
                .replace("1414", String.valueOf(site.mqPort()));
    }

    String output() {
        return process.output();
    }

    void kill() {
        process.kill();
    }

    @Override
    public void close() {
        if (process != null) {
            process.close();
            process = null;
        }
    }
}
