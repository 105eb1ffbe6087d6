// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The report begins with the verdicts, and has each step once. */
class ReportTest {

    private static final String SERVER = """
            <server><profile><subsystem><datasource jndi-name='java:jboss/datasources/ExampleDS'/></subsystem>
            <subsystem><jms-queue entries='java:/jms/queue/DLQ'/><jms-queue entries='java:/jms/queue/ExpiryQueue'/>
            <connection-factory entries='java:/ConnectionFactory'/><pooled-connection-factory entries='java:/JmsXA'/>
            </subsystem><subsystem><resource-adapter id='wmq'><archive>wmq.jakarta.jmsra.rar</archive>
            <transaction-support>NoTransaction</transaction-support><connection-definitions>
            <connection-definition jndi-name='java:/jms/cf'
                class-name='com.ibm.mq.jakarta.connector.outbound.ManagedConnectionFactoryImpl'>
              <config-property name='hostName'>${env.MQ_HOST}</config-property>
              <config-property name='channel'>${env.MQ_CHANNEL}</config-property>
              <config-property name='port'>${env.MQ_PORT:1414}</config-property>
              <config-property name='queueManager'>${env.MQ_NAME:QM1}</config-property>
            </connection-definition></connection-definitions></resource-adapter></subsystem></profile></server>""";
    private static final String BEAN = "<message-driven><ejb-name>%s</ejb-name>%s<activation-config>"
            + TestCell.property("destination=IN") + "</activation-config></message-driven>";
    private static final String CONTAINER = "<transaction-type>Container</transaction-type>";
    /** The words in the report of release 0.12.0 for {@link #smallWar}. */
    private static final int RELEASED_WORDS = 842;

    @MessageDriven(name = "Orders")
    static class Orders { }

    @MessageDriven(name = "Orders")
    @TransactionManagement(TransactionManagementType.BEAN)
    static class OwnTransactions { }

    private TestInput input;

    @BeforeEach
    void prepare(@TempDir Path directory) {
        input = new TestInput(directory);
    }

    private static String descriptor(String beans) {
        return "<ejb-jar version='3.2'><enterprise-beans>" + beans + "</enterprise-beans></ejb-jar>";
    }

    private String migrate(String name, Object... entries) throws IOException {
        return input.migrate(input.write("standalone.xml", SERVER), "--ear", input.write(name, zip(entries)));
    }

    /** Has a copy of its server's configuration. */
    private String smallWar() throws IOException {
        return migrate("a.war", "WEB-INF/classes/" + TestInput.entry(Orders.class), TestInput.javax(Orders.class),
                "WEB-INF/standalone.xml", SERVER,
                "WEB-INF/jboss-ejb3.xml", descriptor(BEAN.formatted("Orders", CONTAINER)));
    }

    @Test
    void theVerdictComesFirstAndEachStepOnce() throws Exception {
        String report = smallWar();

        assertThat(report.lines().toList().get(1))
                .startsWith("BSTP2401W a.war needs these changes on Payara, WildFly, Liberty");
        assertThat(List.of("defines messaging resources", "which no new server has", "jms/queue/DLQ", "JmsXA",
                "ExampleDS", "MQ_HOST", "MQ_NAME", "--profile production"))
                .allSatisfy(step -> assertThat(report).containsOnlyOnce(step));
        assertThat(report).containsPattern("  - on Payara and Liberty, .*ExampleDS");
        assertThat(report.split("\\s+")).hasSizeLessThan(RELEASED_WORDS / 2);
    }

    @Test
    void whatNeedsNoDecisionIsLeftOut(@TempDir Path directory) throws Exception {
        TestCell cell = new TestCell(directory).factory("authDataAlias='mq' description='my label'", "")
                .queue("category='my label' queueManagerHost='for the console'");

        assertThat(cell.migrate("--profile=production")).contains("2 findings\n")
                .doesNotContain("label", "for the console", "BSTP0510W", "instead of");
        assertThat(cell.run(cell.profile, "--profile=production").out()).contains("BSTP0510W", "instead of");
    }

    @Test
    void anApplicationThatCannotStartGivesExitCodeOneAndAllItsFiles(@TempDir Path directory) throws Exception {
        TestCell cell = new TestCell(directory).replace(TestCell.BINDING, "ClaimsPort", "NoSuchPort");
        Path ear = input.write("claims.ear", zip("claims-ejb.jar", zip("a", "b")));

        assertThat(cell.run(cell.profile, "--ear", ear.toString()).exit()).isEqualTo(1);
        assertThat(cell.written("report.txt")).contains("cannot start");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "UTF-16LE", "IBM037"})
    void xmlIsSearchedInTheEncodingThatItDeclares(String encoding) throws Exception {
        String declaration = "<?xml version='1.0' encoding='" + encoding + "'?>";
        migrate("a.war", "WEB-INF/classes/" + TestInput.entry(Orders.class), TestInput.javax(Orders.class),
                "WEB-INF/standalone.xml", (declaration + SERVER).getBytes(encoding),
                "WEB-INF/context.xml", (declaration + "<bean class='com.ibm.websphere.cache.DistributedMap'/>")
                        .getBytes(encoding));

        assertThat(input.findings()).contains("defines messaging resources", "com.ibm.websphere.cache");
    }

    @Test
    void theJsonStillHasEachFinding() throws Exception {
        smallWar();

        assertThat(input.findings()).containsPattern("BSTP0703W .*application a.war defines messaging resources")
                .contains("which is MQ_HOST in secrets.env", "which is MQ_CHANNEL in secrets.env");
    }

    @Test
    void manyBeansWithOneFindingGetOneEntryWithTheirCountAndNames() throws Exception {
        List<String> names = IntStream.range(10, 50).mapToObj(number -> "Bean" + number).toList();
        String report = migrate("a.jar", "META-INF/jboss-ejb3.xml", descriptor(names.stream()
                .map(name -> BEAN.formatted(name, "<odd/>").replace("</activation-config>",
                        TestCell.property("maxSession=1") + "</activation-config>")).collect(Collectors.joining())));

        for (String finding : List.of("has odd for", "has maxSession=1", "activation property maxSession")) {
            assertThat(report.lines().filter(line -> line.contains(finding))).as(finding).singleElement().asString()
                    .contains("40 in all").contains(names);
        }
    }

    @Test
    void beansThatEachGetAVariableShareAnEntry() throws Exception {
        String bean = BEAN.replace("</activation-config>", TestCell.property("hostName=${mq.host}")
                + "</activation-config>");

        assertThat(input.migrate(input.write("a.jar", zip("META-INF/jboss-ejb3.xml",
                descriptor(bean.formatted("A", "") + bean.formatted("B", "")))))).containsOnlyOnce("has hostName=")
                .contains("MQ_LP_A_FACTORY_HOSTNAME", "2 in all: also eis/B with MQ_LP_B_FACTORY_HOSTNAME");
    }

    @Test
    void findingsThatDifferInAValueStayApart() throws Exception {
        assertThat(migrate("a.jar", "META-INF/jboss-ejb3.xml", descriptor(IntStream.of(1, 2)
                .mapToObj(number -> BEAN.formatted("Bean" + number, "").replace("</activation-config>",
                        TestCell.property("maxSession=" + number) + "</activation-config>"))
                .collect(Collectors.joining())))).contains("Bean1 has maxSession=1", "Bean2 has maxSession=2");
    }

    @Test
    void aStepThatSeveralApplicationsNeedIsGivenOnce() throws Exception {
        byte[] sender = zip(TransactionLevelTest.Sender.class);
        String report = input.migrate(input.write("standalone.xml", SERVER.replace("NoTransaction", "Odd")),
                "--ear", input.write("a.jar", sender), "--ear", input.write("b.jar", sender));

        assertThat(report).containsOnlyOnce("transaction-support=Odd").containsOnlyOnce("BSTP2411I")
                .containsPattern("BSTP2410W b.jar fails .*\n  - 1 step that is listed for a.jar\n");
    }

    @ParameterizedTest
    @CsvSource({"false, Container, true", "false, Bean, false", "true, Bean, true", "true, Container, false"})
    void aTransactionTypeIsAFindingOnlyIfItOverridesTheBeans(boolean annotated, String type, boolean clean)
            throws Exception {
        migrate("a.jar", annotated ? OwnTransactions.class : Orders.class, "META-INF/jboss-ejb3.xml",
                descriptor(BEAN.formatted("Orders", CONTAINER.replace("Container", type))));

        assertThat(input.runsOn()).hasSize(clean ? 3 : 0);
    }

    @ParameterizedTest
    @CsvSource({"true, 3", "false, 0"})
    void otherDefaultsThatAreWrittenOutAreNoFindings(boolean active, int clean) throws Exception {
        migrate("a.jar", Orders.class, "META-INF/jboss-ejb3.xml", descriptor(BEAN.formatted("Orders", """
                <acknowledge-mode>Auto-acknowledge</acknowledge-mode><resource-ref><res-ref-name>cf</res-ref-name>
                <res-auth>Container</res-auth><res-sharing-scope>Shareable</res-sharing-scope></resource-ref>"""))
                .replace("</ejb-jar>", "<assembly-descriptor><delivery><ejb-name>Orders</ejb-name><active>" + active
                        + "</active></delivery></assembly-descriptor></ejb-jar>"));

        assertThat(input.runsOn()).hasSize(clean);
    }
}
