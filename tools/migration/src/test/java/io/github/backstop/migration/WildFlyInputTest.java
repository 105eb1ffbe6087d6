// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** WildFly's configuration of IBM's adapter. The XML and the script say the same. */
class WildFlyInputTest {
    private static final String XML = """
            <server xmlns='urn:jboss:domain:16.0'>
            <system-properties><property name='qm' value='QM1'/><property name='pw' value='hunter2'/>
            </system-properties><profile>
            <subsystem><pools><strict-max-pool name='mdb-strict-max-pool' max-pool-size='4'/></pools></subsystem>
            <subsystem><resource-adapters><resource-adapter id='mq'><archive>wmq.jakarta.jmsra.rar</archive>
            <transaction-support>XATransaction</transaction-support>
            <config-property name='reconnectionRetryCount'>99</config-property><connection-definitions>
            <connection-definition class-name='com.ibm.mq.jakarta.connector.outbound.ManagedConnectionFactoryImpl'
                jndi-name='java:/jms/cf' pool-name='cf' enabled='true'>
              <config-property name='ConnectionNameList'>
                a(1414),b(1414)
              </config-property><config-property name='queueManager'>${qm}</config-property>
              <config-property name='channel'>${env.CHANNEL:APP}</config-property>
              <config-property name='password'>${pw}</config-property><config-property name='odd'>1</config-property>
              <xa-pool><max-pool-size>30</max-pool-size><flush-strategy>EntirePool</flush-strategy></xa-pool>
            </connection-definition></connection-definitions><admin-objects>
            <admin-object class-name='com.ibm.mq.jakarta.connector.outbound.MQQueueProxy' jndi-name='java:jboss/in'>
              <config-property name='baseQueueName'>ORDERS</config-property></admin-object>
            </admin-objects></resource-adapter></resource-adapters></subsystem></profile></server>""";
    private static final String CLI = """
            embed-server --server-config=standalone-full.xml
            # it's a comment
            set ra=/subsystem=resource-adapters/resource-adapter=mq
            /system-property=qm:add(value=QM1)
            /system-property=pw:add(value="hunter2")
            /subsystem=ejb3/strict-max-bean-instance-pool=mdb-strict-max-pool:write-attribute(name=max-pool-size, \\
                value=4)
            if (outcome != success) of $ra:read-resource
              $ra:add(archive=wmq.jakarta.jmsra.rar, transaction-support=XATransaction)
            end-if
            batch
            $ra/config-properties=reconnectionRetryCount/:add(value=99)
            $ra/admin-objects=old:add(class-name=MQQueueProxy, jndi-name=java:/removed)
            $ra/admin-objects=old:remove
            $ra/admin-objects=jboss\\/in:add(class-name=a.MQQueueProxy,jndi-name=java:jboss/in)
            $ra/admin-objects="jboss/in"/config-properties=baseQueueName:add(value=ORDERS)
            cd $ra
            ./connection-definitions=cf:add(class-name=a.ManagedConnectionFactoryImpl, jndi-name="java:/jms/cf", \\
                max-pool-size=30, flush-strategy=EntirePool)
            cd connection-definitions=cf
            ./config-properties=ConnectionNameList:add(value="a(1414),b(1414)")
            ./config-properties=queueManager:add(value=${qm})
            ./config-properties=channel:add(value=${env.CHANNEL:APP})
            ./config-properties=password:add(value=${pw})
            ./config-properties=odd:add(value=1)
            run-batch
            """;
    private static final String BINDING = """
            <ejb-jar><enterprise-beans><message-driven><ejb-name>OrderBean</ejb-name><activation-config>%s
            </activation-config></message-driven></enterprise-beans><assembly-descriptor><resource-adapter-binding>
            <ejb-name>*</ejb-name><resource-adapter-name>%s</resource-adapter-name></resource-adapter-binding>
            </assembly-descriptor></ejb-jar>""";

    @MessageDriven(name = "OrderBean", activationConfig = {
        @ActivationConfigProperty(propertyName = "useJNDI", propertyValue = "true"),
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "java:/jboss/in")})
    static class OrderBean {
        @Resource(lookup = "java:/jms/cf")
        ConnectionFactory factory;
    }

    @TempDir
    private Path directory;

    static Stream<Object[]> files() {
        return Stream.of(new Object[] {"standalone.xml", XML}, new Object[] {"mq.cli", CLI},
                new Object[] {"mq.cli", ("\uFEFF" + CLI.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE)});
    }

    private static Path beans(TestInput input, String adapter) throws IOException {
        return input.write("orders.jar", zip(OrderBean.class, "META-INF/jboss-ejb3.xml", BINDING.formatted(
                TestCell.property("queueManager=${qm}") + TestCell.property("password=${pw}"), adapter)));
    }

    @ParameterizedTest(name = "{index} {0}")
    @MethodSource("files")
    void resourcesAndBeansBehaveAsBefore(String name, Object contents) throws Exception {
        TestInput input = new TestInput(directory);
        String report = input.migrate(input.write(name, contents), "--ear", beans(input, "mq.rar"));

        assertThat(report).contains("has odd=1", "has flush-strategy=EntirePool", "which is not carried over. Keep it")
                .doesNotContain("hunter2", "removed");
        assertThat(input.written("liberty-server.xml")).contains("connectionNameList=\"a(1414),b(1414)\"",
                "channel=\"${env.CHANNEL}\"", "maxPoolSize=\"30\"", "queueManager=\"${env.QM}\"",
                "maximumRetries=\"-1\"", "maximumSessions=\"4\"", "recoveryRetries=\"99\" recoveryInterval=\"300\"",
                "destinationLookup=\"jboss/in\"").doesNotContain("hunter2", "applicationSessions");
        assertThat(input.written("wildfly.cli")).contains("\"java:/jms/cf\"", "\"java:jboss/in\"");
        assertThat(input.written("secrets.env")).contains("CHANNEL=APP\n", "QM=QM1\n");
        assertThat(input.converted("orders.jar", "META-INF/glassfish-ejb-jar.xml")).contains("<jndi-name>jms/cf<");
        assertThat(input.runsOn()).as("Liberty never sees the ${qm} of jboss-ejb3.xml")
                .containsExactly("Payara", "WildFly", "Liberty");
    }

    @Test
    void postgresWithXaGetsTheAdviceToUseBackstopsDataSource() throws Exception {
        TestInput input = new TestInput(directory);
        String driver = "org.postgresql.xa.PGXADataSource";
        Path xml = input.write("standalone.xml", XML.replace("</profile>", "<subsystem><datasources><drivers><driver>"
                + "<xa-datasource-class>" + driver + "</xa-datasource-class></driver></drivers></datasources>"
                + "</subsystem></profile>"));
        TestInput other = new TestInput(Files.createDirectory(directory.resolve("other")));
        Path cli = other.write("mq.cli", CLI + "xa-data-source add --name=shop --xa-datasource-class=" + driver);

        assertThat(input.migrate(xml)).contains("BackstopXADataSource");
        assertThat(other.migrate(cli)).contains("BackstopXADataSource");
    }

    @Test
    void aBeanOfAnotherAdapterGetsNoPort() throws Exception {
        TestInput input = new TestInput(directory);

        assertThat(input.migrate(input.write("mq.cli", CLI), "--ear", beans(input, "activemq-ra.rar")))
                .contains("0 listener ports", "BSTP0502W");
    }
}
