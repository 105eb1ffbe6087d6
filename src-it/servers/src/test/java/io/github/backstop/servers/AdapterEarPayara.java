// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

/** A Payara Server with the production settings, whose only adapters are inside EARs. */
final class AdapterEarPayara implements AutoCloseable {
    private final Payara payara = new Payara();
    private final Installation shop;
    private ServerProcess process;

    AdapterEarPayara(Installation shop) {
        this.shop = shop;
    }

    /** Starts a new domain, and deploys billing.ear. */
    void install(int mqPort) {
        install(mqPort, "");
    }

    /** @param more properties of billing's adapter, each after a colon */
    void install(int mqPort, String more) {
        Path home = shop.install("payara");
        shop.set("DOMAIN", domain());
        shop.run("env | grep -E '^(DB_|BACKSTOP_H)' > server.env; cp deploy/*postgresql.jar \"$DOMAIN\"/lib");
        process = payara.launch(shop.site(), home.resolve("bin/asadmin"), domain().getParent());
        run(shop.run("grep -E '^(set|create-jvm-options) ' setup/production/payara.asadmin") + """
                set configs.config.server-config.jms-service.type=DISABLED
                create-system-properties backstop.recovery.acceptLoss=true
                multimode --file setup/micro/operator.asadmin
                multimode --file setup/production/postgresql.asadmin
                create-resource-adapter-config --property hostName=127.0.0.1:port=%1$d:queueManager=QM1%2$s \
                billing#backstop
                create-resource-adapter-config --property hostName=127.0.0.1:port=%1$d:queueManager=QM1 refunds#backstop
                deploy billing.ear""".formatted(mqPort, more));
    }

    void run(String commands) {
        payara.configure(shop.site(), shop.site().write(commands + "\n", "commands.asadmin"));
    }

    /** Returns the output. Only the last command must succeed. */
    String attempt(String commands) {
        return payara.multimode(shop.site(), shop.site().write(commands + "\n", "commands.asadmin"));
    }

    /** Does not wait, because recovery can hold up the start. */
    ServerProcess start() {
        process = shop.shell("asadmin start-domain --verbose").start();
        return process;
    }

    ServerProcess process() {
        return process;
    }

    /** Waits until it answers. */
    ConsoleAccess console() {
        ConsoleAccess console = shop.console(payara.httpPort());
        ClerkTraffic.patiently().ignoreExceptions()
                .untilAsserted(() -> assertThat(console.run("ports")).contains("LP.ORDERS"));
        return console;
    }

    Path domain() {
        return shop.file("payara/glassfish/domains/domain1");
    }

    @Override
    public void close() {
        if (process != null) {
            process.kill();
        }
    }
}
