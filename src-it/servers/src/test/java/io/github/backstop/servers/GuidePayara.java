// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A Payara Server as the guide has it, with asadmin in place of the forms. Its shells have no variables. */
final class GuidePayara implements AutoCloseable {
    static final String DOMAIN = "payara/glassfish/domains/domain1";
    static final String PORT = "resources.admin-object-resource.lp/orders.property.";

    private final Payara payara = new Payara();
    private final Installation shop;
    /** The domain detaches itself from the command that starts it. */
    private final Thread atExit = new Thread(this::kill);

    GuidePayara(Installation shop) {
        this.shop = shop;
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    void startANewDomain() {
        payara.launchAsItComes(shop.site(), shop.install("payara").resolve("bin/asadmin"),
                shop.file(DOMAIN).getParent());
        shop.set("AS_ADMIN_HOST", "127.0.0.1");
        shop.set("AS_ADMIN_PORT", payara.adminPort());
        shop.set("AS_ADMIN_PASSWORDFILE", shop.file("operator.password"));
        shop.set("DOMAIN", shop.file(DOMAIN));
        run("asadmin set configs.config.server-config.jms-service.type=DISABLED");
    }

    void makeTheFirstPort() throws IOException {
        startANewDomain();
        shop.change("setup/install.asadmin", "1414", String.valueOf(shop.site().mqPort()));
        assertThat(Files.readAllLines(shop.file("docs/guide/first-port.md")))
                .filteredOn(line -> line.startsWith("asadmin ")).hasSize(2)
                .allSatisfy(command -> assertThat(run(command)).doesNotContain("failed."));
        run("asadmin create-admin-object --raname backstop --restype io.github.backstop.ra.BackstopListenerPort"
                + " --property listenerPort=LP.ORDERS:queueName=ORDERS:maximumRetries=3 lp/orders");
        run("asadmin deploy deploy/sample.jar");
    }

    /** Runs commands that end with a start, which Payara reports before it has loaded the applications. */
    String start(String script) {
        String output = run(script);
        await().atMost(ServerProcess.LONGEST_START).pollInterval(Duration.ofSeconds(1)).ignoreExceptions()
                .until(() -> shop.console(httpPort()).get("api/ports").statusCode() == 200);
        assertThat(ListeningSockets.of(List.of(java().orElseThrow()))).allMatch(ListeningSockets::isLoopback);
        return output;
    }

    String run(String script) {
        Command command = shop.freshShell(script);
        command.run();
        return command.text();
    }

    int httpPort() {
        return payara.httpPort();
    }

    String domainXml() {
        return contentOf(shop.file(DOMAIN + "/config/domain.xml").toFile(), StandardCharsets.UTF_8);
    }

    String nodeId() {
        return Pattern.compile("name=\"xa-servername\" value=\"([^\"]+)").matcher(domainXml()).results().findFirst()
                .orElseThrow().group(1);
    }

    String environment() {
        return contentOf(Path.of("/proc/" + java().orElseThrow().pid(), "environ").toFile());
    }

    private Optional<ProcessHandle> java() {
        return Optional.of(shop.file(DOMAIN + "/config/pid")).filter(Files::exists)
                .flatMap(file -> ProcessHandle.of(Long.parseLong(contentOf(file.toFile()).strip())));
    }

    void kill() {
        java().ifPresent(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() {
        kill();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }
}
