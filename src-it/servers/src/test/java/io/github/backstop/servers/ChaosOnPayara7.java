// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Micro keeps only its transaction log, so each start runs the set-up commands again. */
final class ChaosOnPayara7 extends ChaosServer {
    private int httpPort;
    private Path commands;
    private String libraries;

    ChaosOnPayara7(Site site) {
        super(site);
    }

    @Override
    void install(ChaosSetup setup) {
        libraries = String.join(File.pathSeparator, setup.libraries());
        commands = setup.payara("deploy asadmin.war\n");
        String servlet = "io/github/backstop/servers/probe/AsadminServlet.class";
        try {
            // by name, because Payara's classes are not on the tests' class path
            new Archive().file("WEB-INF/classes/" + servlet.substring(0, servlet.lastIndexOf('/') + 1),
                    Path.of(System.getProperty("servers.target"), "test-classes", servlet))
                    .write(site.directory().resolve("asadmin.war"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        restart();
    }

    @Override
    void restart() {
        httpPort = FreePorts.one();
        process = PayaraMicro.launch(Payara7.java(), Payara7.jar(), site, commands, httpPort, "--addlibs", libraries);
        PayaraMicro.awaitStart(process);
    }

    @Override
    void redeploy() {
        asadmin("deploy --force=true chaos.jar");
    }

    @Override
    void restartAdapter(String name) {
        long before = logged("BSTP0107I");
        asadmin("set resources.resource-adapter-config.backstop.property.applicationName=" + name);
        await().until(() -> logged("BSTP0107I") >= before + ports().all().size());
    }

    /** It has no command for that. */
    @Override
    void stop() {
        process.java().destroy();
    }

    @Override
    boolean hasTriedRecovery() {
        return logged("RAR5005") > 0;
    }

    private void asadmin(String command) {
        try {
            assertThat(Http.get(httpPort, "/asadmin/run?command=" + URLEncoder.encode(command, StandardCharsets.UTF_8)))
                    .as(command).startsWith("SUCCESS");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
