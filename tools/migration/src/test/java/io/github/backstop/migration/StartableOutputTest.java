// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a new server or the adapter would refuse is mended, or is named in the verdict. */
@Tag("slow")
class StartableOutputTest {
    private static final String LIBERTY = """
            <server><featureManager><feature>wmqJmsClient-2.0</feature></featureManager>
            <jmsTopic id='prices' jndiName='jms/prices'><properties.wmqJms baseTopicName='PRICES'/></jmsTopic>
            <jmsActivationSpec id='shop/ClaimBean'><properties.%s destinationRef='prices' %s/></jmsActivationSpec>
            </server>""";

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private Path bean(String... properties) throws IOException {
        return input.write("shop.jar", AdapterVerdictTest.jar("", false, properties));
    }

    private String fromLiberty(String adapter, String attributes) throws IOException {
        return input.migrate(input.write("server.xml", LIBERTY.formatted(adapter, attributes)), "--ear", bean());
    }

    @ParameterizedTest
    @ValueSource(strings = {"java:/", "java:", "java:comp/env/"})
    void aPrefixOfABeansLookupsChangesNothing(String prefix) throws IOException {
        assertThat(scripts(prefix)).isEqualTo(scripts("")).contains("jms/shop");
    }

    private String scripts(String prefix) throws IOException {
        Path jar = bean("destinationLookup=" + prefix + "jms/in", "connectionFactoryLookup=" + prefix + "jms/shop");
        input.migrate(jar);
        assertThat(input.runsOn()).hasSize(3);
        String alone = input.written("payara.sh") + input.written("wildfly.cli") + input.written("liberty-server.xml");
        input.migrate(input.write("setup.cli", AdapterVerdictTest.WILDFLY), "--ear", jar, "--target=jakarta");
        assertThat(input.runsOn()).hasSize(3);
        return alone + input.written("payara.sh");
    }

    @ParameterizedTest
    @ValueSource(strings = {"java:global/jms/in", "java:app/jms/in"})
    void aNameThatAScriptCannotBindIsNoCleanVerdict(String name) throws IOException {
        input.migrate(bean("destinationLookup=" + name));

        assertThat(input.results()).isEqualTo("FAILS_IF_CALLED FAILS_IF_CALLED FAILS_IF_CALLED");
        assertThat(input.written("payara.sh") + input.written("wildfly.cli")).doesNotContain(name);
    }

    @Test
    void aBeanThatNamesItsQueueGetsTheObjectThatLibertyWaitsFor() throws IOException {
        input.migrate(bean("destination=ORDERS"));

        assertThat(input.runsOn()).hasSize(3);
        assertThat(input.written("liberty-server.xml")).contains("baseQueueName=\"ORDERS\"");
        assertThat(input.converted("shop.jar", "META-INF/ibm-ejb-jar-bnd.xml"))
                .contains("destination-binding-name=\"jms/ClaimBean\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Durable", "DurableShared", "NonDurableShared"})
    void aSubscriptionOfIbmsAdapterCannotStartWithoutItsName(String durability) throws IOException {
        String attribute = "subscriptionDurability='" + durability + "'";
        assertThat(fromLiberty("wmqJms", attribute)).contains("requires subscriptionName");
        assertThat(input.results()).isEqualTo("CANNOT_START CANNOT_START");

        fromLiberty("wmqJms", attribute + " subscriptionName='audit'");
        assertThat(input.runsOn()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"Topic, true", "Queue, false"})
    void aDurableBeanWithoutItsCellGetsANameOnATopic(String type, boolean subscribes) throws IOException {
        String report = input.migrate(bean("destinationType=javax.jms." + type, "subscriptionDurability=Durable"));

        assertThat(input.runsOn()).hasSize(3);
        assertThat(report.contains("BSTP0507W")).isEqualTo(subscribes);
        assertThat(report.contains("gets subscriptionName=shop.jar/shop.jar/ClaimBean")).isEqualTo(subscribes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBatchThatRepeatsGoodMessagesIsAFinding(boolean rollsBack) throws IOException {
        String report = new TestCell(directory).write(TestCell.SERVER, """
                <Server%s><services xmi:type='ml:MessageListenerService'>
                <listenerPorts name='ClaimsPort' maxMessages='5'/>
                <properties name='NON.ASF.RECEIVE.TIMEOUT' value='500'/>
                <properties name='NON.ASF.BMT.ROLLBACK.ENABLED' value='%s'/>
                </services></Server>""".formatted(TestCell.XMI, rollsBack)).migrate();

        assertThat(report).containsPattern("BSTP0515I.*" + (rollsBack ? "good messages are repeated" : "singly"));
    }

    @Stateless
    static class GlobalNameBean {
        @Resource(name = "java:/jms/in")
        Queue queue;
    }

    @Test
    void aGlobalNameIsNotBoundToItselfOnWildFly() throws IOException {
        input.migrate(input.write("setup.cli", AdapterVerdictTest.WILDFLY), "--ear",
                input.write("shop.jar", TestInput.zip(GlobalNameBean.class)));

        assertThat(input.runsOn()).contains("WildFly");
        assertThat(input.converted("shop.jar", "META-INF/jboss-ejb3.xml")).contains("GlobalNameBean")
                .doesNotContain("java:/jms/in");
    }

    @Test
    void propertiesInAnotherCaseAreConverted() throws IOException {
        fromLiberty("wmqJMS", "");

        assertThat(input.runsOn()).hasSize(2);
        assertThat(input.written("edited/server.xml")).doesNotContainIgnoringCase("wmq");
    }

    @Test
    void aDriversPropertiesKeepTheirSpelling() throws IOException {
        input.migrate(input.write("server.xml", LIBERTY.formatted("wmqJms", "")
                .replace("</server>", "<dataSource><properties username='shop'/></dataSource></server>")));

        assertThat(input.written("liberty-server.xml")).contains("username=\"shop\"");
    }

    @Test
    void whatOnlyTheEditedFileKeepsIsAFinding() throws IOException {
        assertThat(fromLiberty("wmqJms", "ccdtURL='file:/table' queueManager='QM1' sslPeerName='CN=QM1'"))
                .containsPattern("BSTP2417W.*keeps sslPeerName");
    }

    @ParameterizedTest
    @CsvSource({"SSL_RSA_WITH_AES_128_CBC_SHA, true", "SSL_RSA_WITH_RC4_128_MD5, true",
        "SSL_RSA_WITH_AES_256_GCM_SHA384, false"})
    void anObsoleteCipherIsAFinding(String suite, boolean obsolete) throws IOException {
        String report = new TestCell(directory).factory("sslCipherSuite='" + suite + "'", "").migrate();

        assertThat(report.contains("Give the channel a newer CipherSpec")).isEqualTo(obsolete);
    }
}
