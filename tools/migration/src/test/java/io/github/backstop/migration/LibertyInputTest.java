// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Liberty's configuration of IBM's adapter. */
class LibertyInputTest {
    private static final String SERVER = """
            <server>
              <featureManager><feature>mdb-3.2</feature><feature>wmqJmsClient-2.0</feature></featureManager>
              <wmqJmsClient reconnectionRetryCount="3600" reconnectionRetryInterval="5000"/>
              <jmsQueue id="in" jndiName="jms/in"><properties.wmqJms baseQueueName="ORDERS"/></jmsQueue>
              <jmsActivationSpec id="orders/OrderBean">
                <properties.wmqJms destinationRef="in" queueManager="QM1" hostName="127.0.0.1" port="1414"/>
              </jmsActivationSpec>
            </server>""";

    @MessageDriven(name = "OrderBean", activationConfig =
            @ActivationConfigProperty(propertyName = "maxPoolDepth", propertyValue = "7"))
    static class OrderBean { }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private Path with(String elements) throws IOException {
        return input.write("server.xml", SERVER.replace("</server>", elements + "</server>"));
    }

    @Test
    void aPortRetriesRunsAndReconnectsAsIbmsAdapterDid() throws Exception {
        assertThat(input.migrate(with(""))).contains("its bean was not given").doesNotContain("BSTP05");

        assertThat(input.written("liberty-server.xml")).contains("maximumRetries=\"-1\"", "maximumSessions=\"10\"",
                "maxSequentialDeliveryFailures=\"-1\"", "recoveryRetries=\"3600\" recoveryInterval=\"5\"",
                "destinationLookup=\"jms/in\"", "<jmsActivationSpec id=\"orders/OrderBean\">", "backstop-javax.rar")
                .doesNotContain("wmq", "applicationSessions");
    }

    @Test
    void limitsAndDurationsAreCarriedOver() throws Exception {
        input.migrate(with("""
                <wmqJmsClient reconnectionRetryCount='2' reconnectionRetryInterval='1m30s' startupRetryCount='30'/>
                <jmsActivationSpec id='orders/OrderBean' maxEndpoints='3' autoStart='false'>
                <properties.wmqJms maxSequentialDeliveryFailures='4'/></jmsActivationSpec>
                <jmsQueue id='in'><properties.wmqJms persistence='PERS' priority='7' expiry='900'/></jmsQueue>
                <jmsConnectionFactory jndiName='jms/cf'><connectionManager maxPoolSize='8'/><properties.wmqJms/>
                </jmsConnectionFactory>"""));

        assertThat(input.written("liberty-server.xml")).contains("maximumSessions=\"3\"", "initialState=\"STOPPED\"",
                "maxSequentialDeliveryFailures=\"4\"", "recoveryRetries=\"10\" recoveryInterval=\"90\"",
                "persistence=\"PERS\" priority=\"7\" expiry=\"900\"", "maxPoolSize=\"8\"", "queueManager=\"QM1\"");
    }

    @Test
    void includesDropInsAndVariablesAreFollowed() throws Exception {
        input.write("mq/queues.xml", "<server><variable name='qm' value='QM7'/><include location='../server.xml'/>"
                + "<variable name='mq.port' defaultValue='1415'/></server>");
        input.write("configDropins/overrides/a.xml", "<server><jmsActivationSpec id='orders/OrderBean'>"
                + "<properties.wmqJms queueManager='${qm}' hostName='${env.HOST}' port='${mq.port}'/>"
                + "</jmsActivationSpec></server>");
        with("<include location='${server.config.dir}/mq/queues.xml'/><include location='gone.xml'/>");

        assertThat(input.migrate(directory)).contains("includes gone.xml, which was not found");
        assertThat(input.written("liberty-server.xml")).contains("queueManager=\"${qm}\"", "hostName=\"${env.HOST}\"");
        assertThat(input.written("secrets.env")).contains("\nqm=QM7\n", "\nHOST=\n", "\nMQ_PORT=1415\n");
    }

    @ParameterizedTest
    @CsvSource({"'', '', true", "javax.sql.XADataSource, org.postgresql.xa.PGXADataSource, true",
        "javax.sql.DataSource, '', false", "'', io.github.backstop.postgresql.BackstopXADataSource, false"})
    void postgresWithXaGetsTheAdviceToUseBackstopsDataSource(String type, String className, boolean advised)
            throws Exception {
        String report = input.migrate(with("""
                <jdbcDriver id='pg' javax.sql.XADataSource='%s'/>
                <dataSource jndiName='jdbc/db' jdbcDriverRef='pg' type='%s'><properties.postgresql/></dataSource>
                """.formatted(className, type)));

        assertThat(report.contains("can lose a row")).as(report).isEqualTo(advised);
    }

    @Test
    void theRestIsKeptOrReportedAndNoPasswordIsWritten() throws Exception {
        String report = input.migrate(with("""
                <variable name='pw' value='hunter2'/><authData id='mq' user='app' password='${pw}'/>
                <variable name='other' value='hunter3'/><keyStore id='keys' password='${other}'/>
                <dataSource jndiName='jdbc/db'><properties URL='jdbc:h2:x;PASSWORD=hunter4' password='hunter5'/>
                </dataSource><httpEndpoint id='http' httpPort='9081'/>
                <jmsActivationSpec id='orders/OrderBean' authDataRef='mq' odd='1'>
                <properties.wmqJms odder='2'/></jmsActivationSpec>"""));

        assertThat(report).contains("has odd=1", "has odder=2", "[keyStore, dataSource, httpEndpoint]");
        assertThat(input.written("liberty-server.xml")).contains("httpPort=\"9081\"",
                "userName=\"app\" password=\"${env.MQ_MQ_PASSWORD}\"", "URL=\"${env.PROPERTIES_URL}\"");
        assertThat(input.written("secrets.env")).contains(". Only for Liberty\nPROPERTIES_URL=\n")
                .doesNotContain("Liberty\nMQ_MQ_PASSWORD=");
        for (String file : List.of("report.txt", "liberty-server.xml", "wildfly.cli", "secrets.env")) {
            assertThat(input.written(file)).doesNotContain("hunter");
        }
    }

    @Test
    void aGivenApplicationIsBoundAndKeepsItsElement() throws Exception {
        input.migrate(with("<featureManager><feature>jaxrs-2.0</feature></featureManager>"
                + "<application location='orders-1.0.jar' name='orders'/>"), "--target=jakarta",
                "--ear", input.write("beans.jar", zip(OrderBean.class)));

        assertThat(input.runsOn()).containsExactly("Payara", "WildFly", "Liberty");
        assertThat(input.written("liberty-server.xml")).contains("maximumSessions=\"7\"", "restfulWS-3.1", "mdb-4.0",
                "<application location=\"beans.jar\" name=\"orders\"/>", "id=\"beans/OrderBean\"")
                        .doesNotContain("3.2");
        assertThat(input.converted("beans.jar", "META-INF/ibm-ejb-jar-bnd.xml")).contains("\"beans/OrderBean\"");
    }

    @Test
    void theAdapterMayBeInstalledUnderAnyId() throws Exception {
        input.migrate(input.write("server.xml", SERVER.replace("properties.wmqJms", "properties.mq").replaceFirst(
                "<wmqJmsClient (.*)/>", "<resourceAdapter id='mq' location='wmq.jmsra.rar'><properties.mq $1/>"
                        + "</resourceAdapter>")));

        assertThat(input.written("liberty-server.xml")).contains("recoveryRetries=\"3600\"").doesNotContain("wmq");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "mq.py | AdminTask.createWMQQueue(scope) | wsadmin script, which is never run.*backupConfig",
        "setup | $AdminConfig save | wsadmin script, which is never run.*backupConfig",
        "mq.props | ResourceType=MQQueue | properties file.*backupConfig",
        ".bindings | Q/RefAddr/0/Type=VER | stand-alone JMS client",
        "server.xml | <Server/> | pass the profile's directory",
        "domain.xml | <domain><configs/></domain> | domain.xml is not read. Pass the application's archive",
        "server.xml | <server/> | no resource of IBM MQ's adapter",
        "a.cli | '' | the file is empty",
        "a.cli | /subsystem=logging:read-resource | does not add IBM MQ's resource adapter",
        "a.cli | /subsystem=x:add(a=b | a.cli:1: a quote or a bracket is not closed"})
    void otherFilesAreRecognised(String name, String text, String expected) throws Exception {
        TestCell.Run run = input.run(input.write(name, text));

        assertThat(run.exit()).isOne();
        assertThat(run.err()).hasLineCount(1).containsPattern("BSTP0523E .*" + expected);
        assertThat(directory.resolve("out")).doesNotExist();
    }
}
