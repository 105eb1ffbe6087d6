// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.servers.Payara;
import io.github.backstop.servers.ServerProcess;
import io.github.backstop.servers.Site;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A new domain of a full Payara, which keeps its ports at a restart. */
final class RunningPayara implements AutoCloseable {
    private final Payara payara = new Payara();
    private final Site site;
    private ServerProcess process;

    RunningPayara(Site site) {
        this.site = site;
        process = payara.launch(site);
    }

    void restart() {
        process.close();
        process = payara.relaunch(site);
    }

    int httpPort() {
        return payara.httpPort();
    }

    int adminPort() {
        return payara.adminPort();
    }

    Path domain() {
        return site.directory().resolve("domains/domain1");
    }

    String domainXml() throws IOException {
        return Files.readString(domain().resolve("config/domain.xml"));
    }

    /** Returns the variables with which a shell's asadmin reaches this domain. */
    Map<String, String> shellVariables() {
        Path programs = Site.server("payara").resolve("bin");
        assertThat(List.of(programs.resolve("asadmin"), programs.resolve("../glassfish/bin/asadmin")))
                .allMatch(program -> program.toFile().setExecutable(true));
        return Map.of("PATH", programs + ":" + System.getenv("PATH"), "AS_ADMIN_PORT", String.valueOf(adminPort()));
    }

    String log() throws IOException {
        return Files.readString(domain().resolve("logs/server.log"), StandardCharsets.ISO_8859_1);
    }

    String asadmin(Object... words) {
        return payara.asadmin(site, words);
    }

    /** After a restart by install, the domain is no child of the first process. */
    @Override
    public void close() {
        process.close();
        ProcessHandle.allProcesses().filter(one -> one.info().commandLine().orElse("").contains(domain() + "/lib"))
                .forEach(ProcessHandle::destroyForcibly);
    }
}
