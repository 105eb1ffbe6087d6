// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The settings that the old server, and not IBM's adapter, has for a factory. Each is carried over, or reported unless
 * it has that server's default. The names are those of WildFly's schema for resource adapters, version 7.1, and of
 * <a href="https://openliberty.io/docs/latest/reference/config/connectionManager.html">Liberty's reference</a>.
 */
class ServerPoolSettingsTest {

    private static final String WILDFLY = """
            <resource-adapter id='wmq'><archive>wmq.jmsra.rar</archive>%s<connection-definitions>
            <connection-definition jndi-name='java:/jms/cf' class-name='a.ManagedConnectionFactoryImpl' %s>%s
            </connection-definition></connection-definitions></resource-adapter>""";
    private static final String LIBERTY = """
            <server><jmsConnectionFactory jndiName='jms/cf'>%s<properties.wmqJms queueManager='QM1' %s/>
            </jmsConnectionFactory></server>""";

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private String migrate(String text) throws Exception {
        return input.migrate(input.write("a.xml", text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            <xa-pool><interleaving/></xa-pool>                                          | interleaving=true
            <xa-pool><no-tx-separate-pools/></xa-pool>                                  | no-tx-separate-pools=true
            <pool><min-pool-size>1</min-pool-size></pool>                               | min-pool-size=1
            <pool><capacity><incrementer class-name='a.Size'/></capacity></pool>        | incrementer-class-name=a.Size
            <security><elytron-enabled/></security>                                     | elytron-enabled=true
            <timeout><blocking-timeout-millis>5</blocking-timeout-millis></timeout>     | blocking-timeout-millis=5
            <validation><validate-on-match>true</validate-on-match></validation>        | validate-on-match=true
            <recovery no-recovery='true'/>                                              | no-recovery=true
            <recovery><recover-plugin class-name='a.Plugin'/></recovery>                | plugin-class-name=a.Plugin
            <recovery><recover-credential user-name='other'/></recovery>                | recovery-username=other
            """)
    void aSettingOfWildFlyIsReported(String element, String finding) throws Exception {
        assertThat(migrate(WILDFLY.formatted("", "", element))).containsPattern("BSTP0512W .*" + finding)
                .contains("1 connection factory");
    }

    @Test
    void theLoginForRecoveryDoesNotHideTheFactorysOwn() throws Exception {
        assertThat(migrate(WILDFLY.formatted("", "", """
                <security><security-domain>apps</security-domain></security>
                <recovery><recover-credential><security-domain>admins</security-domain></recover-credential></recovery>
                """))).contains("has security-domain=apps", "has recovery-security-domain=admins");
    }

    @Test
    void wildFlysDefaultsAreNoFindings() throws Exception {
        assertThat(migrate(WILDFLY.formatted("", "enabled='true' use-java-context='true' use-ccm='true' "
                + "sharable='true' enlistment='true' connectable='false' enlistment-trace='false'", """
                <xa-pool><min-pool-size>0</min-pool-size><prefill>false</prefill><fair>true</fair>
                <use-strict-min>false</use-strict-min><flush-strategy>FailingConnectionOnly</flush-strategy>
                <interleaving>false</interleaving><no-tx-separate-pools>false</no-tx-separate-pools>
                <pad-xid>false</pad-xid><wrap-xa-resource>true</wrap-xa-resource></xa-pool><security/>
                <timeout><blocking-timeout-millis>30000</blocking-timeout-millis>
                <idle-timeout-minutes>30</idle-timeout-minutes><allocation-retry>0</allocation-retry></timeout>
                <validation><use-fast-fail>false</use-fast-fail>
                <background-validation>false</background-validation></validation><recovery no-recovery='false'/>
                """))).doesNotContain("BSTP0512W");
        assertThat(input.written("wildfly.cli")).doesNotContain("security-application");
    }

    @ParameterizedTest
    @ValueSource(strings = {"<application/>", "<application>true</application>"})
    void aPoolThatKeepsApplicationsUsersApartStillDoes(String element) throws Exception {
        assertThat(migrate(WILDFLY.formatted("", "", "<security>" + element + "</security>")))
                .doesNotContain("BSTP0512W");
        assertThat(input.written("wildfly.cli")).contains(", security-application=true");
    }

    @Test
    void theAdaptersOwnSettingsAreReportedIfNoBeanGetsThem() throws Exception {
        Path file = input.write("a.xml", WILDFLY.formatted("<config-property name='maxConnections'>3</config-property>",
                "", ""));

        assertThat(input.migrate(file, "--ear", input.write("a.jar", zip(TransactionLevelTest.Sender.class))))
                .contains("maxConnections=3");
    }

    /** These values are defaults on WebSphere. */
    @ParameterizedTest
    @ValueSource(strings = {"connectionTimeout=180", "agedTimeout=0"})
    void aSettingOfLibertyIsReported(String setting) throws Exception {
        assertThat(migrate(LIBERTY.formatted("<connectionManager " + setting.replace("=", "='") + "'/>", "")))
                .containsPattern("BSTP0512W .*" + setting);
    }

    @Test
    void libertysDefaultsAreNoFindings() throws Exception {
        assertThat(migrate(LIBERTY.formatted("""
                <connectionManager agedTimeout='-1' connectionTimeout='30s' maxIdleTime='30m' reapTime='3m'
                    minPoolSize='0' purgePolicy='EntirePool' enableSharingForDirectLookups='true'/>""", "")))
                .doesNotContain("BSTP0512W");
    }

    @Test
    void aSecondUserOfALibertyFactoryIsReported() throws Exception {
        assertThat(migrate(LIBERTY.formatted("<containerAuthData user='beans' password='hunter2'/>",
                "userName='lookups' password='hunter3'"))).containsPattern("BSTP2403W .*lookups.*beans")
                .doesNotContain("hunter");
    }

    @Test
    void webSpheresLongerWaitForAConnectionIsNamed() throws Exception {
        assertThat(new TestCell(directory).migrate()).containsPattern("(?s)Left behind.*connectionTimeout=180");
    }
}
