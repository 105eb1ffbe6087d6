// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The written files have all that the installation page requires. */
class InstallationTest {
    @TempDir
    private Path directory;

    @Test
    void crashRecoveryIsOnAlsoForAFactoryWithoutXaOrAUser() throws Exception {
        TestCell cell = new TestCell(directory).factory("XAEnabled='false'", "");
        cell.migrate();

        assertThat(cell.written("payara.sh")).contains("transaction-service.automatic-recovery=true\n")
                .containsPattern("--transactionsupport XATransaction .* recovery_");

        cell.replace("resources.xml", "XAEnabled='false'", "").migrate();
        assertThat(cell.written("wildfly.cli")).contains("recovery-username=", "recovery-password=",
                "name=node-identifier, value=\"${jboss.tx.node.id,generated.node.id}");
    }

    @Test
    void aGroupGetsTheSettingsInItsConfigurationAndAReferenceToEachResource() throws Exception {
        TestCell cell = new TestCell(directory).factory("XAEnabled='false'", "");
        cell.migrate();

        assertThat(cell.written("payara-group.sh")).doesNotContain("server-config")
                .contains("$2.transaction-service.automatic-recovery=true", "$2.transaction-service.timeout-in-seconds",
                        "create-resource-ref lp/ClaimsPort\n", "create-resource-ref jms/ClaimsIn\n",
                        "create-resource-ref recovery/");
    }

    @ParameterizedTest
    @CsvSource({"payara.sh, server-config", "payara-group.sh, shop-config"})
    void transactionsWaitForRecoveryAndTheOptionIsNotCreatedTwice(String script, String target) throws Exception {
        String option = "-Dfish.payara.jts.RecoveryResynchTimeout=0";
        TestCell cell = new TestCell(directory);
        cell.migrate();

        assertThat(commands(cell.written(script), "-Xmx512m"))
                .contains("create-jvm-options --target " + target + " -- " + option + "\n");
        assertThat(commands(cell.written(script), option)).contains("lp/ClaimsPort")
                .doesNotContain("create-jvm-options");
    }

    @ParameterizedTest
    @CsvSource({"payara.sh, server-config", "payara-group.sh, shop-config"})
    void theServerGetsANodeIdUnlessItHasOne(String script, String target) throws Exception {
        TestCell cell = new TestCell(directory);
        cell.migrate();
        String withoutId = "asadmin() { case $* in get*xa-servername) false ;; *) echo \"$*\" ;; esac; }\n";

        assertThat(commands(withoutId + cell.written(script), "")).containsPattern("set configs.config." + target
                + ".transaction-service.property.xa-servername=[0-9a-f]{16}\n")
                .as("another server's").isNotEqualTo(commands(withoutId + cell.written(script), ""));
        assertThat(commands(cell.written(script), "")).contains("lp/ClaimsPort").doesNotContain("xa-servername");
    }

    /** Runs the script, and returns what it asks of a domain that has this JVM option. */
    private static String commands(String script, String option) throws IOException {
        Process shell = new ProcessBuilder("sh", "-c", "asadmin() { [ $1 = list-jvm-options ] && echo " + option
                + " || echo \"$*\"; }\n" + script, "script", "shop", "shop-config").redirectErrorStream(true).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void retryForIsSuggestedAndNotSet() throws Exception {
        TestCell cell = new TestCell(directory);

        assertThat(cell.migrate()).containsPattern("BSTP2405I .*consider --profile production");
        assertThat(cell.run(cell.profile, "--json").out())
                .containsPattern("consider --profile production[^\"]* for lp/ClaimsPort");
        for (String file : List.of("payara.sh", "wildfly.cli", "liberty-server.xml")) {
            assertThat(cell.written(file)).doesNotContain("outageDetection", "retryFor")
                    .contains("applicationSessions", "WEBSPHERE");
        }
    }

    @Test
    void theAdviceNamesTheSetUpThatKeepsTheOrder() throws Exception {
        assertThat(new TestCell(directory).migrate())
                .containsPattern("BSTP2405I .*retryFor=900 with BOTHRESH\\(0\\).*keeps the order");
    }

    @Test
    void theReportSaysWhatAnOutageDoesBeforeItsFindings() throws Exception {
        assertThat(new TestCell(directory).migrate().lines().toList().get(1)).startsWith("BSTP2412W")
                .contains("poison while a database is down", "cannot reach its queue manager for 300 s");
    }

    @Test
    void eachServerGetsAFileForTheConsole() throws Exception {
        TestCell cell = new TestCell(directory);
        cell.migrate();

        for (String file : List.of("payara-console.sh", "wildfly-console.cli", "liberty-console.xml")) {
            assertThat(cell.written(file)).contains("backstop-no-rar.ear", "backstop-operator");
        }
    }

    @Test
    void aCellsLibertyTrustsWhatTheJvmTrusts() throws Exception {
        TestCell cell = new TestCell(directory);
        cell.migrate();

        assertThat(cell.written("liberty-console.xml"))
                .contains("<ssl id=\"defaultSSLConfig\" trustDefaultCerts=\"true\"/>");
    }

    @Test
    void libertyGetsThreadsForManyApplicationsWithCdi() throws Exception {
        TestInput input = new TestInput(directory);
        List<Object> options = new ArrayList<>();
        for (int i = 0; i < 32; i++) {
            options.addAll(List.of("--ear", input.write(i + ".war", TestInput.zip("WEB-INF/beans.xml", ""))));
        }
        input.migrate(options.get(1), options.subList(2, options.size()).toArray());

        assertThat(input.written("liberty-server.xml")).contains("<executor coreThreads=\"68\"/>");
    }

    @Test
    void payaraGetsAWebDescriptorThatIsNotDeprecated() throws Exception {
        TestInput input = new TestInput(directory);
        input.migrate(input.write("a.war", TestInput.zip("WEB-INF/web.xml", """
                <web-app version='3.0'><resource-ref><res-ref-name>jms/cf</res-ref-name>
                <res-type>javax.jms.ConnectionFactory</res-type></resource-ref></web-app>""")));

        assertThat(input.converted("a.war", "WEB-INF/payara-web.xml")).contains("<payara-web-app>", ">jms/cf<");
    }

    @Test
    void libertyGetsThreadsForPortsThatKeepThem() throws Exception {
        TestCell cell = new TestCell(directory).specification("nonASFTimeout=5000", "maxPoolDepth=20");
        cell.migrate();

        assertThat(cell.written("liberty-server.xml")).contains("<executor coreThreads=\"25\"/>");
    }
}
