// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.contentOf;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A Payara domain of the test's own, with free ports for the two instances of {@code setup/domain}. */
abstract class PayaraDomain extends ManagedDomain {
    final Payara payara = new Payara();
    /** Instances detach themselves from the process that starts them. */
    private final Thread atExit = new Thread(this::killInstances);

    @BeforeEach
    void watchInstances() {
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    @AfterEach
    void endInstances() {
        killInstances();
        Runtime.getRuntime().removeShutdownHook(atExit);
    }

    /** The domain gets the variables in server.env. */
    ServerProcess startDomain() throws IOException {
        Path home = shop.install("payara");
        shop.change("payara/glassfish/domains/domain1/config/domain.xml", "<jms-service ",
                "<jms-service start-args='-Dimq.hostname=127.0.0.1' ");
        // For "localhost", the built-in broker's proxy listens on every address.
        shop.change("payara/glassfish/domains/domain1/config/domain.xml", "_JMS_host\" host=\"localhost\"",
                "_JMS_host\" host=\"127.0.0.1\"");
        for (int i = 0; i < NAMES.size(); i++) {
            int base = FreePorts.offset(80, 9, 37, 38, 39, 48, 66, 76, 81, 86);
            httpPorts.add(base + 80);
            shop.change("setup/domain/payara.asadmin", (21 + i) + "000 " + NAMES.get(i), base + " " + NAMES.get(i));
        }
        ServerProcess server = payara.launchAsItComes(shop.site(), home.resolve("bin/asadmin"),
                home.resolve("glassfish/domains"));
        shop.set("AS_ADMIN_HOST", "127.0.0.1");
        shop.set("AS_ADMIN_PORT", payara.adminPort());
        shop.set("BACKSTOP_URL", "http://127.0.0.1:" + httpPorts.get(0) + "/backstop");
        return server;
    }

    List<ProcessHandle> instances() {
        return NAMES.stream().map(name -> shop.file("payara/glassfish/nodes/localhost-domain1/" + name + "/config/pid"))
                .filter(Files::exists).map(file -> Long.parseLong(contentOf(file.toFile()).strip()))
                .flatMap(id -> ProcessHandle.of(id).stream()).toList();
    }

    private void killInstances() {
        instances().forEach(ProcessHandle::destroyForcibly);
    }
}
