// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From Liberty to Liberty, only what belongs to the adapter changes. */
class LibertyEditTest {
    private static final String SERVER = """
            <?xml version="1.0" encoding="%s"?>
            <server description='für den Shop'>
              <featureManager>
                <feature>mdb-3.2</feature>
                <feature>wmqJmsClient-2.0</feature>
              </featureManager>
              <!-- <properties.wmqJms hostName="old"/> -->
              <wmqJmsClient reconnectionRetryInterval="1m30s"/>
              <jmsConnectionFactory id="DefaultJMSConnectionFactory" jndiName="jms/shop">
                <connectionManager maxPoolSize="${pool}" agedTimeout="5m"/>
                <properties.wmqJms   hostname='${shop.mq.host}' password="{xor}Lz4sLCgwLTs="
                    ccdtURL="file://${server.config.dir}/ccdt.json"></properties.wmqJms>
              </jmsConnectionFactory>
              <jmsActivationSpec id="shop/OrderBean" maxEndpoints="4" autoStart="${consume}">
                <properties.wmqJms messageSelector="n > 1 and r = '${env.R}'"/>
              </jmsActivationSpec>
              <application location="shop.ear"><classloader classProviderRef="other, wmqJms"/></application>
            </server>
            """;
    private static final String STAGE = """
            <server><jmsActivationSpec id='a'><properties.wmqJms hostName='%s' %s/></jmsActivationSpec></server>""";

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, false", "ISO-8859-1, true", "UTF-16, true"})
    void everyOtherByteStays(String encoding, boolean windows) throws Exception {
        String before = SERVER.formatted(encoding);
        String after = before.replace("<feature>wmqJmsClient-2.0</feature>",
                        "<feature>jca-1.7</feature>\n    <feature>jms-2.0</feature>\n    <feature>jndi-1.0</feature>")
                .replace("<wmqJmsClient reconnectionRetryInterval=\"1m30s\"/>", "<resourceAdapter id=\"backstop\" "
                        + "location=\"${server.config.dir}/backstop-javax.rar\"><properties.backstop "
                        + "reconnectionRetryInterval=\"90000\"/></resourceAdapter>")
                .replaceAll("(?<!-- <)properties.wmqJms", "properties.backstop").replace(" wmqJms\"", " backstop\"")
                .replace("'${env.R}'\"", "'${env.R}'\" maximumRetries=\"-1\" maxPoolDepth=\"4\"")
                .replace("</server>",
                        "  <transaction heuristicRetryInterval=\"5s\" recoverOnStartup=\"true\"/>\n</server>");
        String newline = windows ? "\r\n" : "\n";
        input.write("bootstrap.properties", "shop.mq.host=test.example");

        assertThat(input.migrate(input.write("server.xml", before.replace("\n", newline).getBytes(encoding))))
                .contains("BSTP2413I", "[server.xml]");
        assertThat(new String(Files.readAllBytes(input.output("edited/server.xml")), encoding))
                .isEqualTo(after.replace("\n", newline));
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it needs POSIX permissions")
    void onlyTheOwnerCanReadTheEditedFiles() throws Exception {
        input.write("bootstrap.properties", "shop.mq.host=test.example");

        input.migrate(input.write("server.xml", SERVER.formatted("UTF-8")));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(input.output(""))))
                .isEqualTo("rwx------");
    }

    @Test
    void anIncludeKeepsItsVariableAndEachOfItsFilesIsEdited() throws Exception {
        input.write("env/dev.xml", STAGE.formatted("dev", ""));
        input.write("env/prod.xml", STAGE.formatted("prod", ""));
        input.write("env/notes.xml", "<notes/>");
        String report = input.migrate(input.write("server.xml",
                "<server><variable name='stage' defaultValue='dev'/><include location='env/${stage}.xml'/></server>"));

        assertThat(report).containsPattern("BSTP2409W .*location of an include.* It takes dev, its default")
                .contains("Only edited/ covers [" + Path.of("env/prod.xml") + "]");
        assertThat(input.written("edited/server.xml")).contains("<include location='env/${stage}.xml'/>",
                "backstop.rar\"><properties.backstop reconnectionRetryInterval=\"300000\"/>");
        for (String stage : List.of("dev", "prod")) {
            assertThat(input.written("edited/env/" + stage + ".xml")).contains("<properties.backstop hostName='" + stage
                    + "' maximumRetries=\"-1\" maxPoolDepth=\"10\"");
        }
        assertThat(input.output("edited/env/notes.xml")).doesNotExist();
    }

    @Test
    void theSingleFileLetsTheEnvironmentOverrideAVariableOfOneEnvironmentsFile() throws Exception {
        input.write("env/dev.xml", "<server><variable name='qm' value='QMDEV'/></server>");
        input.migrate(input.write("server.xml", """
                <server><variable name='stage' defaultValue='dev'/><variable name='region' value='EU'/>
                <include location='env/${stage}.xml'/>
                <jmsConnectionFactory jndiName='jms/cf'><properties.wmqJms queueManager='${qm}'/></jmsConnectionFactory>
                </server>"""));

        assertThat(input.written("liberty-server.xml")).contains("queueManager=\"${qm}\"",
                "<variable name=\"qm\" defaultValue=\"QMDEV\"/>", "<variable name=\"region\" value=\"EU\"/>");
    }

    @Test
    void aSettingForRecoveryThatAnyFileHasStays() throws Exception {
        input.write("transactions.xml", "<server><transaction heuristicRetryInterval='30s'/></server>");

        input.migrate(input.write("server.xml", STAGE.formatted("dev", "")
                .replace("</server>", "<include location='transactions.xml'/></server>")));

        assertThat(input.written("edited/server.xml")).contains("<transaction recoverOnStartup=\"true\"/>");
    }

    @Test
    void anotherProvidersFileOfAnIncludeStaysAsItIs() throws Exception {
        String file = "<server><resourceAdapter id='mq' location='%s.rar'/>"
                + "<jmsQueue id='q'><properties.mq %s='Q'/></jmsQueue></server>";
        input.write("mq/ibm.xml", file.formatted("wmq.jmsra", "baseQueueName"));
        input.write("mq/apache.xml", file.formatted("activemq", "PhysicalName"));

        assertThat(input.migrate(input.write("server.xml",
                "<server><variable name='kind' defaultValue='apache'/><include location='mq/${kind}.xml'/></server>")))
                .contains("edited/ has [" + Path.of("mq/ibm.xml") + ", server.xml] with",
                        Path.of("mq/apache.xml") + ":1: the input has another provider's adapter");
    }

    @Test
    void aDefaultNeverOverridesWhatAnotherFileSets() throws Exception {
        input.write("configDropins/overrides/prod.xml", STAGE.formatted("prod", ""));
        input.migrate(input.write("server.xml", STAGE.formatted("dev", "maxPoolDepth='${depth}'")));

        assertThat(input.written("edited/configDropins/overrides/prod.xml")).doesNotContain("maxPoolDepth");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "<wmqJmsClient startupRetryCount='9'/> | keeps startupRetryCount",
        "<wmqJmsClient reconnectionRetryInterval='${wait}'/> | milliseconds without a unit",
        "<featureManager><feature>wmqJmsClient-1.1</feature></featureManager> | does not go with",
        "<include location='${where}/mq.xml'/> | No other was found"})
    void whatAnEditCannotKeepIsAFinding(String element, String finding) throws Exception {
        assertThat(input.migrate(input.write("server.xml", STAGE.formatted("a", "").replace("</server>",
                element + "</server>")))).contains(finding);
    }

    @Test
    void aSecondRunLeavesNoFileOfTheFirstAndNeverReplacesItsInput() throws Exception {
        Path dropIn = input.write("configDropins/overrides/prod.xml", STAGE.formatted("prod", ""));
        input.migrate(input.write("server.xml", STAGE.formatted("dev", "")));
        Files.delete(dropIn);
        input.migrate(directory);
        assertThat(input.output("edited/configDropins")).doesNotExist();

        Path within = input.write("out/server/edited/server.xml", STAGE.formatted("dev", ""));
        assertThat(input.run(within).err()).contains("is also an input");
        assertThat(within).hasContent(STAGE.formatted("dev", ""));
    }

    @Test
    void anotherNamespaceGetsNoEditedFiles() throws Exception {
        assertThat(input.migrate(input.write("server.xml", SERVER.formatted("UTF-8")), "--target=jakarta"))
                .contains("BSTP2417W").doesNotContain("BSTP2413I");
        assertThat(input.output("edited")).doesNotExist();
    }
}
