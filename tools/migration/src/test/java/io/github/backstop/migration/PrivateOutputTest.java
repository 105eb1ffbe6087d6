// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each secret of these inputs has the word sesame, which only edited/ may keep. */
class PrivateOutputTest {
    private static final List<String> URLS = List.of("https://app:sesame@repo/ccdt.json",
            "ftp://app:open/sesame@repo/t", "https://sesame@repo/ccdt.json",
            "https://repo/ccdt.json?v=1&amp;access_token=sesame", "https://repo/ccdt.json?sig=sesame");
    private static final String FACTORY = "<jmsConnectionFactory jndiName='jms/cf'><properties.wmqJms %s/>"
            + "</jmsConnectionFactory>";

    private final Path directory;
    private final TestInput input;

    PrivateOutputTest(@TempDir Path directory) {
        this.directory = directory;
        input = new TestInput(directory);
    }

    private void assertNoSecret(Path file) throws IOException {
        for (Object[] options : List.of(new Object[0], new Object[] {"--json"})) {
            TestCell.Run run = input.run(file, options);
            assertThat(run.exit()).as(run.err()).isZero();
            assertThat(run.out() + run.err()).doesNotContain("sesame");
        }
        try (Stream<Path> files = Files.walk(directory.resolve("out"))) {
            assertThat(files.filter(one -> Files.isRegularFile(one) && !one.getParent().endsWith("edited")))
                    .isNotEmpty().allSatisfy(one ->
                            assertThat(one).content(StandardCharsets.ISO_8859_1).doesNotContain("sesame"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"<jndiEntry jndiName='partner/password' value='sesame'/>",
        "<jndiEntry jndiName='partner/apiKey' value='sesame'/>",
        "<jndiEntry id='a' jndiName='partner/token'><value>sesame</value></jndiEntry>",
        "<variable name='p'><value>sesame</value></variable><keyStore password='${p}'/>",
        "<variable name='p' value='sesame'/><jndiEntry jndiName='partner/password' value='${p}'/>",
        "<variable name='l' value='a:sesame'/><jndiURLEntry jndiName='u' value='https://${l}@partner/'/>",
        "<jndiEntry jndiName='partner/header' value='Bearer open.sesame.1234'/>",
        "<jwtBuilder id='a' sharedKey='sesame'/>", "<variable name='API_KEY' value='sesame'/>",
        "<variable name='github.token' defaultValue='sesame'/>"})
    void libertysOtherElementsLoseTheirSecrets(String element) throws IOException {
        assertNoSecret(input.write("server.xml", "<server>" + FACTORY.formatted("") + element + "</server>"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"<jndiURLEntry jndiName='u' value='%s'/>", "ccdtURL='%s'",
        "ccdtURL='${u}'/><x/></jmsConnectionFactory><variable name='u' value='%s'/><jmsConnectionFactory><x"})
    void aUrlOfLibertyLosesItsSecret(String place) throws IOException {
        for (String url : URLS) {
            String text = place.formatted(url);
            assertNoSecret(input.write("server.xml", "<server>"
                    + (text.startsWith("<") ? FACTORY.formatted("") + text : FACTORY.formatted(text)) + "</server>"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "${ccdt:%s}"})
    void aUrlOfWildFlyLosesItsSecret(String value) throws IOException {
        for (String url : URLS) {
            assertNoSecret(input.write("mq.xml", """
                    <resource-adapter id='wmq'><archive>wmq.jmsra.rar</archive><connection-definitions>
                    <connection-definition jndi-name='java:/cf'
                        class-name='com.ibm.mq.connector.outbound.ManagedConnectionFactoryImpl'>
                      <config-property name='ccdtURL'>%s</config-property>
                    </connection-definition></connection-definitions></resource-adapter>"""
                    .formatted(value.formatted(url))));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "${CCDT}"})
    void aUrlOfACellBecomesAVariable(String value) throws IOException {
        TestCell cell = new TestCell(directory);
        String resources = cell.read("resources.xml");
        for (String url : URLS) {
            cell.write("resources.xml", resources).factory("ccdtUrl='" + value.formatted(url) + "'", "")
                    .variables("", "CCDT=" + url);

            assertNoSecret(cell.profile);
            assertThat(cell.written("secrets.env")).contains("_CCDTURL=\n");
        }
    }

    @Test
    void whatOnlyResemblesASecretStays() throws IOException {
        input.migrate(input.write("server.xml", "<server>" + FACTORY.formatted("ccdtURL='https://repo:8443/t?v=1'")
                + "<openidConnectClient tokenEndpointUrl='https://id/token' keyAliasName='mine'/></server>"));

        assertThat(input.written("liberty-server.xml")).contains("https://repo:8443/t?v=1", "https://id/token", "mine");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void onlyItsOwnerCanEnterAServersDirectory() throws IOException {
        TestCell cell = new TestCell(directory);
        Path server = Files.createDirectories(cell.output.resolve("n1.s1"));
        Files.setPosixFilePermissions(server, PosixFilePermissions.fromString("rwxr-xr-x"));

        cell.migrate();

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(server))).isEqualTo("rwx------");
    }
}
