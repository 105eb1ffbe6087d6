// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

class PayaraMicroRecoveryGuardIT extends RecoveryGuardContract {
    private String preBoot;
    private String postBoot;

    @Override
    void install() throws IOException {
        preBoot = Files.readString(site.guide("micro/loopback.asadmin", "pre.asadmin"));
        postBoot = payaraCommands();
        restart();
    }

    @Override
    List<String> gaps() {
        return List.of("CRASH_RECOVERY_OFF", "NO_RECOVERY_POOL");
    }

    @Override
    void apply(List<String> fixes) throws IOException {
        for (String fix : fixes) {
            String lines = fix.substring(fix.indexOf(": ") + 2).replace("; ", "\n") + "\n";
            if (fix.contains("--prebootcommandfile")) {
                preBoot += lines;
            } else {
                assertThat(fix).contains("--postbootcommandfile");
                postBoot += lines;
            }
        }
        server.close();
        startAgain();
    }

    @Override
    void restart() {
        server = PayaraMicro.launch(Path.of(System.getProperty("java.home"), "bin", "java"),
                Site.server("payara-micro.jar"), site, site.write(postBoot + "deploy ledger.jar\n", "post.asadmin"),
                FreePorts.one(), "--addlibs", "postgresql.jar:backstop-postgresql.jar",
                "--prebootcommandfile", site.write(preBoot, "pre.asadmin").toString());
        PayaraMicro.awaitStart(server);
    }

    @Override
    void furtherSteps() {
        assertThat(server.output()).doesNotContain("BSTP0443W", "BSTP0454W", "BSTP0455E");
    }
}
