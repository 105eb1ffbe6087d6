// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.github.backstop.description.plan.PoolPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS and sign-on are carried over, and secrets are not. */
class SecurityTest {
    private static final String SECURITY = """
            <Security xmlns:xmi='http://www.omg.org/XMI'>
              <authDataEntries alias='n1/claims' userId='claims' password='{xor}LEAKED'/>
              <managementScopes xmi:id='cell' scopeName='(cell):c1'/>
              <managementScopes xmi:id='n1' scopeName='(cell):c1:(node):n1'/>
              <managementScopes xmi:id='n2' scopeName='(cell):c1:(node):n2'/>
              <keyStores xmi:id='K' name='Keys' location='${CONFIG_ROOT}/key.p12' type='PKCS12' password='LEAKED'/>
              <repertoire xmi:id='A' alias='Cell' managementScope='cell'><setting enabledCiphers='CELL'/></repertoire>
              <repertoire xmi:id='B' alias='Node' managementScope='n2'><setting enabledCiphers='OTHER'/></repertoire>
              <repertoire xmi:id='C' alias='Node' managementScope='n1'>
                <setting enabledCiphers='SSL_RSA_WITH_AES_128_GCM_SHA256' keyStore='K' trustStore='K'
                    clientKeyAlias='me'/>
              </repertoire>
              <sslConfigGroups direction='outbound' sslConfig='A' managementScope='cell'/>
              <sslConfigGroups direction='inbound' sslConfig='A' managementScope='n1'/>
              <sslConfigGroups direction='outbound' sslConfig='C' managementScope='n1'/>
              <dynamicSSLConfigSelections dynamicSelectionInfo='*,127.0.0.1,9' sslConfig='A' managementScope='cell'/>
            </Security>""";
    private static final String ALIAS = "<mapping mappingConfigAlias='DefaultPrincipalMapping' "
            + "authDataAlias='n1/claims'/>";

    private TestCell cell;

    @BeforeEach
    void copyCell(@TempDir Path directory) throws IOException {
        cell = new TestCell(directory);
    }

    @Test
    void tlsAndSignOnStayOnWithoutSecurityXml() throws Exception {
        cell.factory("sslType='CENTRAL' sslPeerName='CN=QM1' secExit='example.SignOn'", ALIAS);

        assertThat(cell.run(cell.profile).out()).contains("BSTP0510W", "BSTP0512W");
        assertThat(cell.written("liberty-server.xml")).contains("sslCipherSuite=\"*TLS12ORHIGHER\"",
                "sslPeerName=\"CN=QM1\"", "securityExit=\"example.SignOn\"", "userName=\"${env.MQ_N1_CLAIMS_USER}\"",
                "password=\"${env.MQ_N1_CLAIMS_PASSWORD}\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"sslType='CENTRAL'", "sslType='SPECIFIC' sslConfiguration='Node'"})
    void theSslConfigurationOfTheServersNodeIsUsed(String attributes) throws Exception {
        PoolPlan pool = cell.write("security.xml", SECURITY).factory(attributes, ALIAS).plan().pools().get(0);

        assertThat(pool.properties()).contains(entry("sslCipherSuite", "TLS_RSA_WITH_AES_128_GCM_SHA256"),
                entry("sslKeyAlias", "me"), entry("sslKeyStoreType", "PKCS12"), entry("userName", "claims"));
        assertThat(pool.secrets()).containsOnlyKeys("password", "sslKeyStore", "sslKeyStorePassword", "sslTrustStore",
                "sslTrustStorePassword", "sslPeerName");
    }

    @Test
    void aConfigurationForTheEndpointWins() throws Exception {
        cell.write("security.xml", SECURITY).specification("port=9", "arbitraryProperties=sslType=\"CENTRAL\"");

        assertThat(cell.plan().pools().get(1).properties()).containsEntry("sslCipherSuite", "CELL");
    }

    @Test
    void tlsWithoutAPeerNameAsksForOne() throws Exception {
        cell.factory("sslCipherSuite='TLS_AES_128_GCM_SHA256'", "");

        assertThat(cell.plan().pools().get(0).secrets()).containsOnlyKeys("sslPeerName");
        assertThat(cell.run(cell.profile).out()).contains("has no peer name");
    }

    @Test
    void aPeerNameWithAnUnknownVariableBecomesAPlaceholder() throws Exception {
        assertThat(cell.factory("sslType='CENTRAL' sslPeerName='CN=${PEER}'", "").plan().pools().get(0).secrets())
                .containsOnlyKeys("sslPeerName");
    }

    @Test
    void noSecretOfTheCellIsPrintedOrWritten() throws Exception {
        cell.write("security.xml", SECURITY).factory("sslType='CENTRAL' secExitInitData='LEAKED'", ALIAS)
                .queue("password='LEAKED'")
                .specification("password=LEAKED", "token={xor}LEAKED", "arbitraryProperties=XMSC_PASSWORD=\"LEAKED\"")
                .replace(TestCell.BINDING, "</message-driven>", "<resource-ref name='r' binding-name='jms/ClaimsQCF'>"
                        + "<default-auth userid='u' password='LEAKED'/></resource-ref></message-driven>");

        assertThat(cell.run(cell.root).out()).contains("XMSC_PASSWORD", "token", "default-auth")
                .doesNotContain("LEAKED");
        try (Stream<Path> files = Files.walk(cell.output)) {
            assertThat(files.filter(Files::isRegularFile)).hasSize(18)
                    .allSatisfy(file -> assertThat(file).content().doesNotContain("LEAKED"));
        }
    }

    @Test
    void aSecondRunKeepsTheSecretsThatWereFilledIn() throws Exception {
        cell.factory("", ALIAS).migrate();
        Files.writeString(cell.output.resolve("n1.s1/secrets.env"), "MQ_N1_CLAIMS_PASSWORD=mine");
        cell.migrate();

        assertThat(cell.written("secrets.env").lines()).contains("MQ_N1_CLAIMS_PASSWORD=mine", "MQ_N1_CLAIMS_USER=")
                .doesNotContain("MQ_N1_CLAIMS_PASSWORD=");
    }

    @Test
    void aReferenceWithItsOwnAliasGetsItsOwnFactory() throws Exception {
        cell.factory("", ALIAS).replace(TestCell.BINDING, "</message-driven>", """
                <resource-ref name='jms/f' binding-name='jms/ClaimsQCF'><authentication-alias name='audit'/>
                </resource-ref></message-driven>""").migrate();

        assertThat(cell.plan().pools()).extracting(pool -> pool.secrets().get("password").variable())
                .containsExactly("MQ_N1_CLAIMS_PASSWORD", "MQ_AUDIT_PASSWORD");
        for (String file : List.of("glassfish-ejb-jar.xml", "jboss-ejb3.xml", "ibm-ejb-jar-bnd.xml")) {
            assertThat(cell.descriptor(file)).contains("jms/ClaimsQCF_audit").doesNotContain("authentication-alias");
        }
    }
}
