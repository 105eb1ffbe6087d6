// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** WildFly's expressions and scripts: kept from WildFly to WildFly, and reported where another server needs more. */
class WildFlyEditTest {
    private static final String SCRIPT = """
            deploy /opt/mq/wmq.jmsra.rar
            @:add(archive=wmq.jmsra.rar, \\
                transaction-support=XATransaction)
            # two users
            @/connection-definitions=a:add(jndi-name=java:/a, recovery-username=r, \\
                class-name=com.ibm.mq.connector.outbound.ManagedConnectionFactoryImpl)
            @/connection-definitions=b:add(jndi-name=java:/b, recovery-username=r, \\
                class-name=com.ibm.mq.connector.outbound.ManagedQueueConnectionFactoryImpl)
            """;
    private static final String QUEUE = """
            @/admin-objects=in:add(class-name=com.ibm.mq.connector.outbound.MQQueueProxy,jndi-name=java:/jms/in)
            @/admin-objects=in/config-properties=baseQueueName:add(value=ORDERS)
            """;
    private static final String XML = """
            <domain><system-properties><property name='mq.host' value='test'/></system-properties>
              <profiles><profile><subsystem><resource-adapters>
                <resource-adapter id="wmq">
                  <module slot="main" id="com.ibm.mq"/>
                  <connection-definitions>
                    <connection-definition jndi-name="java:/a"
                        class-name="com.ibm.mq.connector.outbound.ManagedConnectionFactoryImpl">
                      <config-property name="hostName">${mq.host:localhost}</config-property> <!-- by stage -->
                      <xa-pool><flush-strategy>EntirePool</flush-strategy></xa-pool>
                      <recovery><recover-credential user-name="r"/></recovery>
                    </connection-definition>
                  </connection-definitions>
                </resource-adapter>
              </resource-adapters></subsystem></profile></profiles>
              <server-groups><server-group name='prod'>
                <system-properties><property name='mq.host' value='prod'/></system-properties>
              </server-group></server-groups>
            </domain>
            """;

    @MessageDriven(name = "OrderBean", activationConfig =
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "${queue:ORDERS}"))
    static class OrderBean { }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private static String cli(String text) {
        return text.replace("@", "/subsystem=resource-adapters/resource-adapter=wmq");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            XATransaction          | NoTransaction                         | Give it XATransaction
            XATransaction          | LocalTransaction                      | Give it XATransaction
            b, recovery-username=r | b                                     | Give it recovery-username
            b, recovery-username=r | b,recovery-username=r,no-recovery=true | Remove its no-recovery""")
    void filesThatWildFlyCouldNotRecoverAreNotWritten(String old, String changed, String remedy) throws Exception {
        input.migrate(input.write("mq.cli", cli(SCRIPT)));
        assertThat(input.output("edited")).exists();

        assertThat(input.migrate(input.write("mq.cli", cli(SCRIPT.replace(old, changed)))))
                .containsPattern("BSTP2417W .*edited/ is not written.*" + remedy).doesNotContain("BSTP2413I");
        assertThat(input.output("edited")).doesNotExist();
    }

    /** The files may serve several servers, so they cannot hold the id. */
    @Test
    void theStepsForEditedFilesAskForANodeId() throws Exception {
        assertThat(input.migrate(input.write("mq.cli", cli(SCRIPT))))
                .containsPattern("BSTP2413I .*its own -Djboss.tx.node.id");
    }

    private static String property(String factory, String name, String value) {
        return "@/connection-definitions=%s/config-properties=%s:add(value=\"%s\")\n".formatted(factory, name, value);
    }

    private String migrate(String lines, Object... options) throws IOException {
        return input.migrate(input.write("mq.cli", cli(SCRIPT + lines)), options);
    }

    @Test
    void aScriptChangesOnlyWhereItNamesIbmsAdapter() throws Exception {
        String lines = property("a", "password", "${VAULT::mq::a::1}") + "run-batch --file=more.cli\n";
        input.write("more.cli", cli(QUEUE));

        assertThat(migrate(lines)).contains("mq.cli:10: the input runs the script more.cli, which is not followed",
                "deploy --force backstop-javax.rar --name=wmq.jmsra.rar");
        assertThat(input.written("edited/mq.cli")).isEqualTo(cli((SCRIPT + lines)
                .replace("/opt/mq/wmq.jmsra.rar", "backstop-javax.rar --name=wmq.jmsra.rar "
                        + "--runtime-name=wmq.jmsra.rar")
                .replace("XATransaction)\n",
                        "XATransaction)\n@/config-properties=reconnectionRetryInterval:add(value=300000)\n")
                .replaceAll("com.ibm.mq.connector.outbound.(\\w+)Impl", "io.github.backstop.ra.outbound.Backstop$1")));
        assertThat(input.written("edited/more.cli")).contains("class-name=io.github.backstop.ra.BackstopQueue,");
    }

    @Test
    void xmlKeepsItsExpressionsPoolsAndComments() throws Exception {
        String report = input.migrate(input.write("domain.xml", XML));

        assertThat(Files.readString(input.output("edited/domain.xml"))).isEqualTo(XML
                .replace("<module slot=\"main\" id=\"com.ibm.mq\"/>", "<archive>wmq.rar</archive>\n      "
                        + "<config-property name=\"reconnectionRetryInterval\">300000</config-property>")
                .replaceAll("com.ibm.mq.connector.outbound.(\\w+)Impl", "io.github.backstop.ra.outbound.Backstop$1"));
        assertThat(report).contains("sets the system property mq.host for prod, which is not read");
        assertThat(input.written("secrets.env")).contains("\nMQ_HOST=\n");
    }

    @Test
    void aBeanGetsTheDefaultsOfIbmsAdapterAndNothingElse() throws Exception {
        migrate("", "--ear", input.write("orders.jar", zip(OrderBean.class)));

        try (FileSystem jar = FileSystems.newFileSystem(input.output("edited-apps/orders.jar"))) {
            assertThat(Files.readString(jar.getPath("META-INF/jboss-ejb3.xml")).replaceAll("<[^>]*>", " ").strip())
                    .isEqualToNormalizingWhitespace("OrderBean maxPoolDepth 10 maximumRetries -1");
            assertThat(jar.getPath(TestInput.entry(OrderBean.class)))
                    .hasBinaryContent(TestInput.javax(OrderBean.class));
        }
    }

    @ParameterizedTest
    @CsvSource({"VAULT::mq::a::1, VAULT::mq::b::1", "ENC::resolver:c2VjcmV0MQ, ENC::resolver:c2VjcmV0Mg"})
    void eachSecretHasItsOwnVariable(String first, String second) throws Exception {
        String report = migrate(property("a", "password", "${" + first + "}") + property("b", "password", "${" + second
                + "}") + property("a", "username", "${VAULT::mq::user::1}"));

        assertThat(input.written("secrets.env").lines().filter(line -> line.matches("\\w+=.*"))).hasSize(4)
                .allMatch(line -> line.endsWith("=")).doesNotHaveDuplicates();
        assertThat(report).doesNotContain("c2VjcmV0");
    }

    @Test
    void oneVariableWithAndWithoutADefaultStaysOne() throws Exception {
        migrate(property("a", "hostName", "${env.MQ_HOST:localhost}") + property("b", "hostName", "${env.MQ_HOST}"));

        assertThat(input.written("secrets.env")).contains("\nMQ_HOST=localhost\n").doesNotContain("MQ_HOST_2");
    }

    @Test
    void ofTwoDefaultsNeitherIsChosen() throws Exception {
        assertThat(migrate(property("a", "hostName", "${env.H:a}") + property("b", "hostName", "${env.H:b}")))
                .contains("It was a, its default and b, its default");
        assertThat(input.written("secrets.env")).contains("\nH=\n");
    }

    @Test
    void aPropertyThatTheStartScriptMayGiveIsAFindingAndStaysOneOnWildFly() throws Exception {
        migrate(property("a", "hostName", "${mq.host:localhost}"));

        assertThat(input.findings())
                .containsPattern("BSTP2409W .*localhost, its default.*-D options of its start script were not read");
        assertThat(input.written("wildfly.cli")).contains("\"${mq.host,env.MQ_HOST}\"");
    }

    @Test
    void eachLineThatIsNotFollowedIsAFinding() throws Exception {
        String report = migrate("try\n" + QUEUE + "catch\n@/admin-objects=in:remove\nend-try\n:composite(steps=[])\n");

        assertThat(report).contains("Queue jms/in", "mq.cli:13: the input has a line that is not followed",
                "mq.cli:15: the input has a composite operation");
    }

    @Test
    void profilesAreNotMerged() throws Exception {
        String script = SCRIPT + property("a", "hostName", "HOST");
        String report = input.migrate(input.write("mq.cli", cli(Stream.of("eu", "us").map(profile -> script
                .replace("@", "/profile=" + profile + "@").replace("HOST", profile)).collect(Collectors.joining()))));

        assertThat(report).contains("hostName=eu").doesNotContain("hostName=us")
                .containsPattern("a line that is not followed, because it is for the profile us.* mq.cli:18");
        assertThat(input.written("edited/mq.cli")).doesNotContain("com.ibm").contains(
                cli("/profile=eu@/config-properties=reconn"), cli("/profile=us@/config-properties=reconn"));
    }
}
