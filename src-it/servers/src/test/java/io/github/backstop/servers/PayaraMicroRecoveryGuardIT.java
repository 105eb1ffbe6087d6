// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

class PayaraMicroRecoveryGuardIT extends RecoveryGuardContract {
    private static final Pattern LINE = Pattern.compile("`(.*?)`");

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
        return List.of("CRASH_RECOVERY_OFF", "DEFAULT_NODE_ID", "NO_RECOVERY_POOL");
    }

    @Override
    void apply(List<String> fixes) throws IOException {
        for (String fix : fixes) {
            if (fix.contains("--prebootcommandfile")) {
                preBoot += fix.substring(fix.indexOf(": ") + 2) + "\n";
            } else {
                assertThat(fix).contains("--postbootcommandfile");
                postBoot += LINE.matcher(fix).results().map(line -> line.group(1) + "\n").collect(Collectors.joining());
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
