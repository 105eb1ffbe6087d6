// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;

/** A single Payara with an installation's production set-up, through any number of starts. */
final class ProductionPayara implements AutoCloseable {
    enum Kind {
        MICRO_6, MICRO_7, SERVER;

        /** Longer than a transaction waits for recovery by this server's default. */
        Duration pastItsLimit() {
            return Duration.ofSeconds(this == SERVER ? 135 : 45);
        }
    }

    private final Kind kind;
    private final Installation shop;
    private int httpPort;
    private int iiopPort;
    private ServerProcess process;

    ProductionPayara(Kind kind, Installation shop) {
        this.kind = kind;
        this.shop = shop;
        shop.set("DOMAIN", directory());
    }

    /** Returns when the first boot has deployed the application. */
    void install() throws IOException {
        if (kind == Kind.SERVER) {
            installServer();
            return;
        }
        httpPort = FreePorts.one();
        shop.run(shop.page("guide/production.md", "Payara Micro").get(0)
                .replaceFirst("^sh ", Matcher.quoteReplacement("sh \"$NEW\"/")));
        Files.createSymbolicLink(shop.file("payara-micro.jar"),
                kind == Kind.MICRO_7 ? Payara7.jar() : Site.server("payara-micro.jar"));
        shop.putOnPath(kind == Kind.MICRO_7 ? Payara7.java().getParent()
                : Path.of(System.getProperty("java.home"), "bin"));
        PayaraMicro.awaitStart(start());
    }

    private void installServer() {
        Path home = shop.install("payara");
        shop.run("env | grep -E '^(MQ_|DB_|BACKSTOP_H)' > server.env; cp deploy/*postgresql.jar \"$DOMAIN\"/lib");
        Payara payara = new Payara();
        process = payara.launch(shop.site(), home.resolve("bin/asadmin"), directory().getParent());
        httpPort = payara.httpPort();
        iiopPort = payara.iiopPort();
        payara.configure(shop.site(), shop.site().write("""
                set configs.config.server-config.jms-service.type=DISABLED
                multimode --file setup/micro/operator.asadmin
                multimode --file setup/production/postgresql.asadmin
                multimode --file setup/production/payara.asadmin
                """, "shop.asadmin"));
    }

    /** Does not wait, because recovery can hold up the start. */
    ServerProcess start() throws IOException {
        return start(kind == Kind.SERVER ? "asadmin start-domain --verbose" : microCommand());
    }

    /** Starts Micro with another file of post-boot commands. */
    ServerProcess startWith(String commands) throws IOException {
        return start(microCommand().replace("commandfile shop.asadmin", "commandfile " + commands));
    }

    private ServerProcess start(String command) {
        process = shop.shell(command).start();
        return process;
    }

    private String microCommand() throws IOException {
        return String.join("\n", shop.page("guide/production.md", "Payara Micro").subList(3, 5))
                + " --port " + httpPort;
    }

    /** Takes the manual's steps on the stopped server. */
    void replaceTheFiles() throws IOException {
        shop.replaceTheFiles();
        shop.page(Installation.UPGRADING, "Payara Micro or a single Payara Server").forEach(shop::run);
    }

    /** The first connection to the IIOP listener starts it, as a remote EJB does. Micro has none. */
    void startOrb() throws IOException {
        String started = "serverId=[" + iiopPort + "]";
        assertThat(process.output()).doesNotContain(started);
        new Socket(InetAddress.getLoopbackAddress(), iiopPort).close();
        process.awaitOutput(started);
    }

    /** Waits until it answers. */
    ConsoleAccess console() {
        ConsoleAccess console = shop.console(httpPort);
        await().pollInterval(Duration.ofSeconds(1)).ignoreExceptions()
                .untilAsserted(() -> assertThat(console.run("ports")).contains("LP.ORDERS"));
        return console;
    }

    Path directory() {
        return shop.file(kind == Kind.SERVER ? "payara/glassfish/domains/domain1" : "micro-production");
    }

    int httpPort() {
        return httpPort;
    }

    ServerProcess process() {
        return process;
    }

    void stop() {
        process.close();
    }

    void kill() {
        ProcessHandle java = process.java();
        process.kill();
        await().until(() -> java.info().command().isEmpty());
    }

    @Override
    public void close() {
        if (process != null) {
            process.kill();
        }
    }
}
