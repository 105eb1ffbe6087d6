// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The fixture has an output, and the backstop-installed that 0.14.0 wrote for it on each server. Never change it. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the production set-up needs a POSIX shell")
class InstalledRecordTest {
    private static final String LIBERTY = "wlp/usr/servers/shop";

    private ScriptedDomain domain;

    @BeforeEach
    void restore(@TempDir Path directory) throws IOException {
        domain = ScriptedDomain.create(directory);
        for (Map.Entry<String, Path> file : Packager.files(Path.of("src/test/resources/released/0.14.0")).entrySet()) {
            domain.append(file.getKey(), Files.readString(file.getValue()));
        }
        domain.append("out/secrets.env", "OPERATOR_PASSWORD='op-secret'\nMQ_PASSWORD='mq-secret'\n");
        domain.append("out/apps/shop.ear", "first build");
    }

    @Test
    void payaraKeepsWhatIsInstalledUntilTheOutputChanges() throws Exception {
        install("payara");
        assertThat(domain.read("commands")).doesNotContain("create-", "delete-", "undeploy", "shop.ear");

        domain.change("out/apps/shop.ear", "first", "second");
        install("payara");
        assertThat(domain.read("commands")).contains("undeploy -- shop\n").doesNotContain("delete-");

        domain.change("out/payara.sh", "=5", "=3");
        install("payara");
        assertThat(domain.read("commands")).containsSubsequence("delete-admin-object -- lp/Orders",
                "delete-connector-connection-pool -- orders", "=3");
    }

    @Test
    void wildFlyKeepsWhatIsInstalledUntilTheOutputChanges() throws Exception {
        domain.append("wildfly/standalone/configuration/standalone-full.xml", "<resource-adapter id=\"backstop\">\n");
        domain.append("wildfly/bin/standalone.conf", "");
        domain.append("wildfly/bin/standalone.sh", "echo WFLYSRV0025; while kill -0 $PPID; do sleep 1; done\n");
        domain.append("wildfly/bin/jboss-cli.sh", "cat commands.cli >> \"$JBOSS_HOME/../commands\"\n");

        install("wildfly");
        assertThat(domain.read("commands")).doesNotContain(":add(", ":remove");
        assertThat(domain.read("wildfly/bin/standalone.conf")).contains("MQ_PASSWORD").doesNotContain("op-secret");

        domain.change("out/wildfly.cli", "=Orders", "=Claims");
        install("wildfly");
        assertThat(domain.read("commands")).containsSubsequence("admin-objects=Orders:remove", "=Claims:add(");
    }

    @Test
    void libertyKeepsTheUsersEditsUntilTheOutputChanges() throws Exception {
        String edited = "<server><application location='mine.ear'/></server>";
        domain.append(LIBERTY + "/server.xml", edited);
        for (String archive : List.of("backstop.rar", "backstop-no-rar.ear")) {
            domain.append("deploy/" + archive, "");
        }
        assertThat(domain.append("wlp/bin/server", "#!/bin/sh\n").toFile().setExecutable(true)).isTrue();

        install("liberty " + LIBERTY);
        assertThat(domain.read(LIBERTY + "/server.xml")).isEqualTo(edited);

        domain.change("out/liberty-server.xml", "\"5\"", "\"3\"");
        install("liberty " + LIBERTY);
        assertThat(domain.read(LIBERTY + "/server.xml")).contains("maximumSessions=\"3\"");
    }

    private void install(String server) throws Exception {
        domain.shell("JBOSS_HOME=wildfly sh setup/production/install.sh out " + server, 0);
    }
}
