// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What install.sh refuses, and what it asks of Payara. The tests in src-it run it on each server. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "the production set-up needs a POSIX shell")
class InstallScriptTest {
    private static final String SECRETS = "out/secrets.env";
    private static final String ASENV = "payara/config/asenv.conf";

    private ScriptedDomain domain;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        domain = ScriptedDomain.create(directory.resolve("my downloads"));
        domain.change(ScriptedDomain.XML, "name=\"port\"", "name=\"hostName\"");
        domain.append(ASENV, "");
        domain.append("domain/backstop/journal/trial", "");
        domain.append(SECRETS, "OPERATOR_PASSWORD='op-secret'\nMQ_PASSWORD='mq-secret'\nwork='a b'\nH1=one\n");
        domain.append("out/wildfly.cli", "# Listener ports of n1/s1. Before: deploy backstop.rar\n");
        domain.append("out/liberty-server.xml", "<server/>\n");
        domain.append("out/payara-console.sh", "asadmin deploy backstop-no-rar.ear\n");
        domain.append("out/apps/shop.ear", "first build");
        domain.append("out/drivers/db.jar", "");
        domain.append("out/payara.sh", """
                asadmin add-library drivers/db.jar
                asadmin create-connector-connection-pool --property 'password=${ENV\\=MQ_PASSWORD}\
                :connectionNameList=${ENV\\=H1}(1414):applicationName=${ENV\\=work}' pool
                asadmin create-admin-object --property 'maximumSessions=5' 'lp/My port'
                """);
    }

    @Test
    void wholeValuesBecomeAliasesAndTheOthersLast() throws Exception {
        install("payara", 0);

        assertThat(domain.read("commands")).contains("password=${ALIAS\\=backstop_mq_password}:", "=${ENV\\=H1}(")
                .containsSubsequence("undeploy sample", "undeploy --cascade=true backstop", "deploy --name backstop",
                        "create-admin-object", "stop-domain", "shop.ear");
        assertThat(domain.read("domain/config/backstop.env").lines())
                .containsExactlyInAnyOrder("export H1='one'", "export work='a b'");
        assertThat(domain.shell(". ./" + ASENV + "; printenv work", 0)).isEqualTo("a b\n");
        assertThat(domain.read("environment")).doesNotContain("-secret");
        assertThat(domain.home().resolve("domain/backstop/journal")).doesNotExist();
    }

    @Test
    void theScriptEndsOnlyOnceTheConsoleAnswers() throws Exception {
        domain.append("bin/backstop", """
                [ -f asked ] || { touch asked; echo 'the server answered 404 at its address' >&2; exit 1; }
                echo "answered $*" >> commands
                """);

        install("payara", 0);

        assertThat(domain.read("commands")).containsSubsequence("answered", "localhost:300/backstop", "shop.ear")
                .doesNotContain("op-secret");
    }

    @Test
    void aVariableThatOnlyTheConsoleReadsLastsToo() throws Exception {
        domain.append(SECRETS, "BACKSTOP_WEBHOOK_URL='https://chat.example/hook-secret'\n");

        install("payara", 0);

        assertThat(domain.shell(". ./" + ASENV + "; printenv BACKSTOP_WEBHOOK_URL | cut -d/ -f3", 0))
                .isEqualTo("chat.example\n");
    }

    @Test
    void aLaterRunReplacesOnlyWhatHasChanged() throws Exception {
        install("payara", 0);
        String asenv = domain.read(ASENV);

        domain.change(SECRETS, "mq-secret", "new-secret");
        assertThat(changesOfTheNextRun()).isEmpty();

        domain.change("out/apps/shop.ear", "first", "second");
        assertThat(changesOfTheNextRun()).hasSize(2);
        assertThat(domain.read("commands")).as("the boot must not load what is being deployed")
                .containsSubsequence("undeploy -- shop\n", "stop-domain", "shop.ear");

        domain.change("out/payara.sh", "=5", "=3");
        assertThat(String.join("\n", changesOfTheNextRun())).containsSubsequence("undeploy -- shop\n",
                "delete-admin-object -- lp/My port", "delete-connector-connection-pool -- pool", "=3", "shop.ear");
        assertThat(domain.read(ASENV)).isEqualTo(asenv);
    }

    @Test
    void anObjectThatWasThereBeforeIsNeverDeleted() throws Exception {
        domain.change("asadmin", "case $* in", "case $* in\ncreate-admin-object*) exit 1 ;;");

        assertThat(install("payara", 1)).contains("incomplete");
        install("payara", 1);

        assertThat(domain.read("commands")).contains("delete-connector-connection-pool")
                .doesNotContain("delete-admin-object", "shop.ear");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            out/secrets.env          | H1=one           | H1=              | fill in H1
            out/secrets.env          | H1=one           | H1=a$b-secret    | single quotes
            out/secrets.env          | H1=one           | H1='${a}-secret' | H1 contains
            out/secrets.env          | H1=one           | # none           | does not set H1
            out/secrets.env          | 'op-secret'      | 'op -secret'     | refuses a space
            out/payara.sh            | db.jar           | other.jar        | other.jar is missing
            asadmin                  | sample           | claims           | and runs claims
            domain/config/domain.xml | name="hostName"  | name="ccdtURL"   | another set-up
            """)
    void aMistakeChangesNothing(String file, String right, String wrong, String error) throws Exception {
        domain.change(file, right, wrong);

        assertThat(install("payara", 1)).contains(error);

        assertThat(domain.read("commands")).isEmpty();
        assertThat(domain.home().resolve("domain").toFile().list()).containsOnly("config", "applications", "backstop");
    }

    @Test
    void anotherOldServersOutputIsRefused() throws Exception {
        install("payara", 0);
        domain.change("out/wildfly.cli", "n1/s1", "n1/s2");

        assertThat(install("payara", 1)).contains("another old server");
    }

    @Test
    void aLibertyWithAnotherSetUpIsRefused() throws Exception {
        domain.append("wlp/bin/server", "");
        domain.append("wlp/usr/servers/shop/server.xml", "<server><application location='a.ear'/></server>");

        assertThat(install("liberty wlp/usr/servers/shop", 1)).contains("another set-up");

        assertThat(domain.home().resolve("wlp/usr/servers/shop").toFile().list()).containsOnly("server.xml");
    }

    @Test
    void anOutputForJavaxNamesTheExtrasUntilTheyAreThere() throws Exception {
        addLiberty();
        domain.append("out/liberty-server.xml", "<!-- backstop-javax.rar -->\n");

        assertThat(install("liberty wlp/usr/servers/shop", 1)).contains("extras.zip");
        assertThat(domain.home().resolve("wlp/usr")).doesNotExist();

        domain.append("deploy/javax/backstop-javax.rar", "");
        domain.append("deploy/javax/backstop-javax-no-rar.ear", "");
        install("liberty wlp/usr/servers/shop", 0);
    }

    @Test
    void theAdviceNamesTheUsersOwnSecrets() throws Exception {
        addLiberty();

        assertThat(domain.shell("MQ_OTHER=1 sh setup/production/install.sh out liberty wlp/usr/servers/shop", 0))
                .containsPattern("MQ_OTHER is not saved.* set it in .*/my downloads/out/secrets.env");
    }

    @Test
    void aConsoleThatLibertyCannotStartIsAFailure() throws Exception {
        addLiberty();
        domain.append("wlp/usr/servers/shop/logs/messages.log",
                "CWWKZ0002E: An exception occurred while starting the application backstop-no-rar.\n");

        assertThat(install("liberty wlp/usr/servers/shop", 1)).contains("the console does not start");
    }

    private void addLiberty() throws IOException {
        for (String file : List.of("out/liberty-console.xml", "out/liberty-jvm.options", "deploy/backstop.rar",
                "deploy/backstop-no-rar.ear")) {
            domain.append(file, "");
        }
        assertThat(domain.append("wlp/bin/server", "#!/bin/sh\n").toFile().setExecutable(true)).isTrue();
    }

    /** The scripted domain lists the same applications at each run, and never the console. */
    private List<String> changesOfTheNextRun() throws Exception {
        Files.delete(domain.home().resolve("commands"));
        install("payara", 0);
        return domain.read("commands").lines().filter(line -> !line.matches("stop-domain.*|.*no-rar.ear")).toList();
    }

    private String install(String server, int exitCode) throws Exception {
        return domain.shell("sh setup/production/install.sh out " + server, exitCode);
    }
}
