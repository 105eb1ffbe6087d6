// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of Liberty's variables in the files that are written anew. */
class LibertyVariablesTest {
    private static final String FACTORY = """
            <server>%s<jmsConnectionFactory id='cf' jndiName='jms/cf'>
              <containerAuthData user='devuser' password='a'/><connectionManager maxPoolSize='3'/>
              <properties.wmqJms %s/>
            </jmsConnectionFactory></server>""";
    private static final String SERVER = "usr/servers/shop/";

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private String migrate(String elements, String properties) throws IOException {
        return input.migrate(input.write(SERVER + "server.xml", FACTORY.formatted(elements, properties)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "jvm.options | -Dmq.host=prod | MQ_HOST", "configDropins/overrides/jvm.options | -Dmq.host=prod | MQ_HOST",
        "variables/mq.host | prod | MQ_HOST", "variables/mq.properties | mq.host=prod | MQ_HOST",
        "server.env | MQ_HOST=prod | MQ_HOST", "server.env | mq_host=prod | mq_host",
        "../../shared/server.env | MQ_HOST=prod | MQ_HOST", "stage.properties | mq.host=prod | MQ_HOST",
        "stage.properties | mq.host=\"prod\" | MQ_HOST"})
    void aValueFromElsewhereWinsOverTheDefaultAndIsReported(String file, String text, String name) throws Exception {
        input.write(SERVER + "bootstrap.properties", "bootstrap.include=stage.properties");
        input.write(SERVER + "stage.properties", "");
        input.write(Path.of(SERVER + file).normalize().toString(), text);

        assertThat(migrate("<variable name='mq.host' defaultValue='dev'/>", "hostName='${mq.host}'"))
                .contains("server.xml:3: check variable " + name + "=prod in secrets.env, from " + Path.of(file));
        assertThat(input.findings())
                .containsPattern("BSTP2409W server.xml:3: .*mq.host.* prod, from \\Q" + Path.of(file));
        assertThat(input.written("secrets.env")).contains("\n" + name + "=prod\n");
        assertThat(input.written("payara.sh")).contains("hostName=${ENV\\=" + name + "}");
        assertThat(input.written("liberty-server.xml")).contains("hostName=\"${mq.host}\"");
    }

    @ParameterizedTest
    @CsvSource({"ISO-8859-1, Köln, Köln", "US-ASCII, K\\u00f6ln, Köln", "UTF-8, Köln, KÃ¶ln"})
    void propertiesAreLatin1AsForLiberty(Charset charset, String written, String value) throws Exception {
        input.write(SERVER + "bootstrap.properties", ("mq.host=" + written).getBytes(charset));

        migrate("", "hostName='${mq.host}'");

        assertThat(input.findings()).contains("replaced by " + value + ", from bootstrap.properties");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8", "UTF-16LE"})
    void aByteOrderMarkInPropertiesIsReported(Charset charset) throws Exception {
        input.write(SERVER + "bootstrap.properties", "\ufeffmq.host=prod".getBytes(charset));

        assertThat(migrate("<variable name='mq.host' defaultValue='dev'/>", "hostName='${mq.host}'"))
                .containsPattern("bootstrap.properties:1: .*byte order mark").contains("MQ_HOST=dev");
    }

    @Test
    void aDefaultThatIsTakenNamesWhatWasNotRead() throws Exception {
        migrate("<variable name='mq.host' defaultValue='dev'/>", "hostName='${mq.host}'");

        assertThat(input.findings())
                .containsPattern("dev, its default in server.xml:1.*environment and command line were not read");
    }

    @Test
    void theJvmsOptionsAreNamedWithoutTheirValues() throws Exception {
        input.write(SERVER + "jvm.options", "-Xmx1g\n-Djavax.net.ssl.trustStorePassword=hunter2\n");

        assertThat(migrate("", "")).contains("BSTP2415W jvm.options:1", "[-Xmx1g, -Djavax.net.ssl.trustStorePassword]")
                .doesNotContain("hunter2");
    }

    @Test
    void aDropInOverridesNestedElements() throws Exception {
        input.write(SERVER + "configDropins/overrides/prod.xml", """
                <server><jmsConnectionFactory id='cf'><containerAuthData user='produser'/>
                <connectionManager maxPoolSize='30'/></jmsConnectionFactory></server>""");
        migrate("", "");

        assertThat(input.written("wildfly.cli")).contains("\"produser\"", "max-pool-size=30").doesNotContain("devuser");
    }

    @Test
    void anIncludeThatIgnoresConflictsKeepsTheEarlierVariable() throws Exception {
        input.write(SERVER + "more.xml", "<server><variable name='QM' value='DEV'/></server>");
        migrate("<variable name='QM' value='PROD'/><include location='more.xml' onConflict='IGNORE'/>",
                "queueManager='${QM}'");

        assertThat(input.written("secrets.env")).contains("\nQM=PROD\n");
        assertThat(input.written("liberty-server.xml")).doesNotContain("DEV");
    }

    @Test
    void everyCharacterOfServerEnvIsLiteral() throws Exception {
        input.write(SERVER + "server.env", "OUT=D:\\wlp\\usr\\out\nMQ_USER=CORP\\mqapp\nLOGS=D:\\logs\\\nQM=PROD\n");

        assertThat(migrate("", "queueManager='${env.QM}' applicationName='${env.MQ_USER}'")).contains("CORP\\mqapp");
        assertThat(input.written("secrets.env")).contains("\nQM=PROD\n", "was CORP\\mqapp\nMQ_USER=\n");
    }

    @Test
    void aVariableStaysOneInsideAText() throws Exception {
        input.write(SERVER + "server.env", "REGION=EU\n");
        String report = migrate("""
                <variable name='consume' defaultValue='false'/><variable name='name' defaultValue='in'/>
                <jmsQueue id='q' jndiName='jms/${name}'><properties.wmqJms baseQueueName='${env.STAGE}.IN'/></jmsQueue>
                <jmsActivationSpec id='shop/OrderBean' autoStart='${consume}'><properties.wmqJms destinationRef='q'
                  connectionNameList='${env.H1}(1414),${env.H2}(1414)' subscriptionName='s.${env.REGION}'
                  messageSelector="region = '${env.REGION}'"/></jmsActivationSpec>""",
                "ccdtURL='file:${server.config.dir}/ccdt.json' queueManager='QM1'");

        assertThat(report).contains("${consume} in autoStart", "${name} in jndiName").doesNotContain("BSTP0504W",
                "BSTP0706W");
        assertThat(input.written("liberty-server.xml")).contains("region = '${env.REGION}'", "s.${env.REGION}",
                "${env.H1}(1414),${env.H2}(1414)", "${env.STAGE}.IN", "file:${server.config.dir}/ccdt.json",
                "initialState=\"STOPPED\"", "id=\"q\" jndiName=\"jms/in\"").doesNotContain("$_{");
        assertThat(input.written("wildfly.cli")).contains("${env.STAGE}.IN", "file:${env.SERVER_CONFIG_DIR}/ccdt");
        assertThat(input.written("payara.sh")).contains("${ENV\\=H1}(1414),${ENV\\=H2}(1414)");
        assertThat(input.written("secrets.env")).contains("\nREGION=EU\n", "\nSTAGE=\n", "\nH2=\n");
    }

    @Test
    void aFixedValueThatNoEnvironmentFileCanHoldIsTakenWithAFinding() throws Exception {
        assertThat(migrate("<variable name='hosts' value='${env.A}(1),b(2)'/>", "connectionNameList='${hosts}'"))
                .contains("replaced by ${env.A}(1),b(2), from server.xml:1");
        assertThat(input.written("wildfly.cli")).contains("\"${env.A}(1),b(2)\"");
    }

    @Test
    void aCircularVariableEnds() throws Exception {
        assertThat(migrate("<variable name='a' value='${b}${b}'/><variable name='b' value='${a}${a}'/>",
                "hostName='${a}' transportType='${b}'")).contains("BSTP0504W");
    }

    @Test
    void aPurgePolicyThatIsNotLibertysDefaultIsAFinding() throws Exception {
        assertThat(migrate("<jmsConnectionFactory jndiName='jms/other'><properties.wmqJms/>"
                + "<connectionManager purgePolicy='FailingConnectionOnly'/></jmsConnectionFactory>", ""))
                .containsPattern("BSTP0512W.*purgePolicy=FailingConnectionOnly");
    }

    @Test
    void theCaseOfAnAttributesNameDoesNotMatter() throws Exception {
        assertThat(migrate("", "hostname='mq.example' SSLCipherSuite='TLS_AES_128_GCM_SHA256' clientID='c'"))
                .doesNotContain("BSTP0512W");
        assertThat(input.written("liberty-server.xml")).contains("hostName=\"mq.example\"", "clientId=\"c\"",
                "sslCipherSuite=\"TLS_AES_128_GCM_SHA256\"");
    }

    @ParameterizedTest
    @CsvSource({"${shared.config.dir}/mq.xml", "${wlp.user.dir}/shared/config/mq.xml"})
    void anIncludeIsFoundInTheSharedDirectories(String location) throws Exception {
        input.write("usr/shared/config/mq.xml",
                "<server><jmsQueue jndiName='jms/in'><properties.wmqJms baseQueueName='IN'/></jmsQueue></server>");

        assertThat(migrate("<include location='" + location + "'/>", "")).contains("Queue jms/in");
        assertThat(input.written("edited/shared/config/mq.xml")).contains("properties.backstop");
        assertThat(input.output("edited/servers/shop/server.xml")).exists();
    }

    @ParameterizedTest
    @CsvSource({"ibm-mq.rar", "messaging.rar"})
    void theAdaptersFileMayHaveAnyName(String file) throws Exception {
        assertThat(input.migrate(input.write("server.xml", """
                <server><resourceAdapter id='mq' location='%s'/><resourceAdapter id='amq' location='activemq.rar'/>
                <jmsQueue jndiName='jms/in'><properties.mq baseQueueName='IN'/></jmsQueue>
                <jmsQueue jndiName='jms/other'><properties.amq PhysicalName='X'/></jmsQueue></server>"""
                .formatted(file)))).contains("Queue jms/in").doesNotContain("Queue jms/other");
        assertThat(input.written("edited/server.xml")).contains("activemq.rar", "properties.amq").doesNotContain(file);
    }
}
