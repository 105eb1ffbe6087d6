// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.Stateless;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Whether a factory's sends join the caller's transaction stays the same on each server. */
class TransactionLevelTest {

    private static final String WILDFLY = """
            <resource-adapters><resource-adapter id='wmq'><archive>wmq.jakarta.jmsra.rar</archive>%s
            <connection-definitions><connection-definition jndi-name='java:/jms/cf'
                class-name='com.ibm.mq.jakarta.connector.outbound.ManagedConnectionFactoryImpl'/>
            </connection-definitions></resource-adapter></resource-adapters>""";
    private static final String CLI = """
            cd /subsystem=resource-adapters
            ./resource-adapter=%1$s:add(archive=wmq.jakarta.jmsra.rar, transaction-support=%2$s)
            ./resource-adapter=%1$s/connection-definitions=cf:add(jndi-name=java:/jms/%1$s, \\
                class-name=com.ibm.mq.jakarta.connector.outbound.ManagedConnectionFactoryImpl)
            """;
    private static final String LIBERTY = """
            <server><jmsConnectionFactory jndiName='jms/cf' %s><properties.wmqJms queueManager='QM1' %s/>
            </jmsConnectionFactory></server>""";

    @Stateless
    static class Sender {
        @Resource(lookup = "jms/cf")
        ConnectionFactory factory;
    }

    @MessageDriven(activationConfig = {
        @ActivationConfigProperty(propertyName = "destination", propertyValue = "IN"),
        @ActivationConfigProperty(propertyName = "connectionFactoryLookup", propertyValue = "java:/jms/cf")})
    static class Listener { }

    @Stateless
    @JMSConnectionFactoryDefinition(name = "java:app/jms/own", transactional = false)
    static class Definer { }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private static String wildFly(String level) {
        return WILDFLY.formatted("<transaction-support>" + level + "</transaction-support>");
    }

    static Stream<Object[]> inputs() {
        Stream<Object[]> stated = Stream.of("NoTransaction", "LocalTransaction", "XATransaction").flatMap(level ->
                Stream.of(new Object[] {"a.xml", wildFly(level), level},
                        new Object[] {"a.xml", wildFly("${env.TX:" + level + "}"), level},
                        new Object[] {"a.cli", CLI.formatted("cf", level), level},
                        new Object[] {"a.xml", LIBERTY.formatted("transactionSupport='" + level + "'", ""), level},
                        new Object[] {"a.xml", LIBERTY.formatted("transactionsupport='${tx}'", "")
                                .replace("<server>", "<server><variable name='tx' value='" + level + "'/>"), level}));
        return Stream.concat(stated, Stream.of(new Object[] {"a.xml", WILDFLY.formatted(""), "XATransaction"},
                new Object[] {"a.xml", LIBERTY.formatted("", ""), "XATransaction"},
                // Liberty gives that element's attributes to the adapter, which has no such property
                new Object[] {"a.xml", LIBERTY.formatted("", "transactionSupport='NoTransaction'"), "XATransaction"}));
    }

    @ParameterizedTest(name = "{index} {0} {2}")
    @MethodSource("inputs")
    void eachServerGetsTheLevelOfTheInput(String file, String text, String level) throws Exception {
        String report = input.migrate(input.write(file, text), "--ear", input.write("a.jar", zip(Sender.class)));

        assertLevel(level, "jms/cf", input.written("payara.sh"), input.written("wildfly.cli"),
                input.written("liberty-server.xml"));
        assertThat(input.runsOn()).containsExactly("Payara", "WildFly", "Liberty");
        assertThat(report).doesNotContain("XAEnabled");
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', value = {"XAEnabled='false', LocalTransaction", "XAEnabled='true', XATransaction",
        "transactionSupport='NoTransaction', XATransaction"})
    void aCellsFactoryHasXaOrLocalTransactions(String attribute, String level) throws Exception {
        TestCell cell = new TestCell(directory).factory(attribute, "");
        cell.migrate();

        assertLevel(level, cell.plan().pools().get(0).jndiName(), cell.written("payara.sh"),
                cell.written("wildfly.cli"), cell.written("liberty-server.xml"));
    }

    @ParameterizedTest
    @CsvSource({"LocalTransaction, true", "NoTransaction, false"})
    void onlyLocalTransactionsWarnOfACrashBetweenTwoCommits(String level, boolean warns) throws Exception {
        String report = input.migrate(input.write("a.xml", wildFly(level)), "--ear",
                input.write("a.jar", zip(Sender.class)));

        assertThat(report).contains("the bindings and resources named in BSTP0705I");
        assertThat(report.contains("can repeat a send")).isEqualTo(warns);
    }

    @Test
    void factoriesOfSeveralAdaptersKeepTheirOwnLevels() throws Exception {
        input.migrate(input.write("a.cli", CLI.formatted("a", "NoTransaction") + CLI.formatted("b", "XATransaction")
                + CLI.formatted("c", "LocalTransaction") + CLI.formatted("d", "NoTransaction")));

        assertWritten("NoTransaction", "jms/a");
        assertWritten("XATransaction", "jms/b");
        assertWritten("LocalTransaction", "jms/c");
        assertWritten("NoTransaction", "jms/d");
        assertThat(input.written("wildfly.cli")).containsOnlyOnce("transaction-support=NoTransaction");
    }

    @Test
    void aPortAndItsRecoveryKeepXa() throws Exception {
        String report = input.migrate(input.write("a.xml", wildFly("NoTransaction")), "--ear",
                input.write("a.jar", zip(Listener.class)));

        assertWritten("NoTransaction", "jms/cf");
        assertThat(input.written("payara.sh")).containsPattern("--transactionsupport XATransaction .* recovery_");
        assertThat(input.written("wildfly.cli")).contains("resource-adapter=backstop/admin-objects=",
                "resource-adapter=backstop:add(archive=backstop.rar, transaction-support=XATransaction)");
        assertThat(report).containsPattern("BSTP2417W .*not recover.*NoTransaction");
    }

    @ParameterizedTest
    @CsvSource({"${env.TX}, transaction-support=${TX}", "None, transaction-support=None"})
    void anUnknownLevelIsNamedInTheVerdict(String level, String named) throws Exception {
        String report = input.migrate(input.write("a.xml", wildFly(level)), "--ear",
                input.write("a.jar", zip(Sender.class)));

        assertThat(input.runsOn()).isEmpty();
        assertThat(report.lines().filter(line -> line.startsWith("  - "))).anyMatch(line -> line.contains(named));
    }

    @Test
    void theLevelOfAnApplicationsOwnFactoryIsNamedInTheVerdict() throws Exception {
        String report = input.migrate(input.write("a.jar", zip(Definer.class, "META-INF/ejb-jar.xml", """
                <ejb-jar version='3.2'><enterprise-beans><session><ejb-name>Definer</ejb-name><connection-factory>
                <name>java:app/jms/other</name><transaction-support>LocalTransaction</transaction-support>
                </connection-factory></session></enterprise-beans></ejb-jar>""")));

        assertThat(input.runsOn()).isEmpty();
        assertThat(report).containsPattern("java:app/jms/own.*transactional=false")
                .containsPattern("java:app/jms/other.*transaction-support=LocalTransaction");
    }

    @Test
    void anArchiveAloneSaysThatXaIsAssumed() throws Exception {
        assertThat(input.migrate(input.write("a.jar", zip(Sender.class)))).containsPattern("BSTP2403W .*assumed.* XA");
    }

    private void assertWritten(String level, String factory) throws IOException {
        assertLevel(level, factory, input.written("payara.sh"), input.written("wildfly.cli"),
                input.written("liberty-server.xml"));
    }

    private static void assertLevel(String level, String factory, String payara, String wildFly, String liberty) {
        assertThat(payara).containsPattern("--transactionsupport " + level + " .*\n.*create-connector-resource .* "
                + factory + "\n");
        String adapter = wildFly.lines().filter(line -> line.contains("jndi-name=\"java:/" + factory + "\""))
                .findFirst().orElseThrow().replaceFirst("/connection-definitions=.*", "");
        assertThat(wildFly).contains(adapter + ":add(archive=backstop.rar, transaction-support=" + level + ")\n",
                adapter + ":activate\n");
        assertThat(liberty).contains("jndiName=\"" + factory + "\""
                + (level.equals("XATransaction") ? ">" : " transactionSupport=\"" + level + "\">"));
    }
}
