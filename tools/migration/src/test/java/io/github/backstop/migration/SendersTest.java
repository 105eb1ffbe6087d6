// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.Stateless;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the report tells an application that sends. */
class SendersTest {
    private static final String ACTION = "com.ibm.mq.cfg.jmqi.UnmappableCharacterAction";
    private static final String RECEIVERS = "targetClient and CCSID";
    private static final String NO_FACTORY = "uses a connection factory, but";

    @MessageDriven(name = "Order")
    static class Order { }

    @MessageDriven(name = "Refund", activationConfig =
            @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "wmq.jmsra"))
    static class Refund { }

    @Stateless(name = "WithQueue")
    static class WithQueue {
        @Resource(name = "jms/out")
        Queue queue;
    }

    @Stateless(name = "WithFactory")
    static class WithFactory {
        @Resource(lookup = "jms/cf")
        ConnectionFactory factory;
    }

    @Stateless(name = "WithDefaultFactory")
    static class WithDefaultFactory {
        @Resource
        ConnectionFactory factory;
    }

    static class WithOwnFactory {
        final ConnectionFactory factory = new MQConnectionFactory();
    }

    static class Locator {
        Object find(String name) throws NamingException {
            return new InitialContext().lookup(name);
        }
    }

    @Stateless(name = "Sender")
    static class Sender {
        ConnectionFactory factory() throws NamingException {
            return (ConnectionFactory) new Locator().find("amq/Factory");
        }
    }

    static class Casting {
        MQConnectionFactory factory() throws NamingException {
            return (MQConnectionFactory) new Locator().find("amq/Factory");
        }
    }

    static class Library {
        Runnable probe(ConnectionFactory given) {
            return () -> given.createContext().close();
        }
    }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private String migrate(Object... entries) throws IOException {
        return input.migrateOnce(input.write("a.jar", zip(entries)));
    }

    @Test
    void webSpheresInputsHearOnceOfUnmappableTextAndNothingIsSet() throws IOException {
        for (Path old : new Path[] {new TestCell(directory).profile, input.write("a.jar", zip(WithFactory.class))}) {
            assertThat(input.migrateOnce(old)).containsOnlyOnce(ACTION + "=REPLACE");
            assertThat(input.run(old, "--json").out()).containsOnlyOnce(ACTION);
            assertThat(input.written("payara.sh") + input.written("wildfly.cli") + input.written("liberty-jvm.options"))
                    .doesNotContain(ACTION);
        }
    }

    @Test
    void textIsNoSubjectWithoutMessagingOrWebSphereOrOnceItIsDecided() throws IOException {
        TestCell cell = new TestCell(directory).write(TestCell.SERVER,
                "<Server><jvmEntries genericJvmArguments='-D" + ACTION + "=REPORT'/></Server>");

        assertThat(cell.migrate() + migrate(Refund.class) + migrate(Locator.class)
                + input.migrateOnce(input.write("setup.cli", AdapterVerdictTest.WILDFLY))).doesNotContain("BSTP2420I");
    }

    @Test
    void aDerivedQueueForSendingAsksOnceForWhatItsReceiversNeed() throws IOException {
        assertThat(migrate(WithQueue.class)).containsOnlyOnce(RECEIVERS);
        assertThat(migrate(WithQueue.class, Refund.class)).containsOnlyOnce(RECEIVERS);
        assertThat(migrate(WithQueue.class, Refund.class, Order.class)).containsOnlyOnce(RECEIVERS);
        assertThat(migrate(Order.class, WithFactory.class)).doesNotContain(RECEIVERS);
    }

    @ParameterizedTest
    @ValueSource(classes = {Sender.class, Order.class, WithQueue.class})
    void aSenderWithoutAFactoryFailsWhateverElseWasDerived(Class<?> other) throws IOException {
        assertThat(migrate(Sender.class, Locator.class, other)).contains("Sender.class " + NO_FACTORY);
        assertThat(input.results()).isEqualTo("FAILS_IF_CALLED FAILS_IF_CALLED FAILS_IF_CALLED");
    }

    @Test
    void whoeverCreatesTheResourcesByHandHearsOfTheirSettings() throws IOException {
        String sessions = NO_FACTORY + ".*applicationSessions=WEBSPHERE";

        assertThat(migrate(Sender.class, Locator.class)).containsOnlyOnce(RECEIVERS).containsPattern(sessions);
        assertThat(migrate(Sender.class, Locator.class, WithQueue.class)).containsOnlyOnce(RECEIVERS);
        assertThat(migrate(Sender.class, Locator.class, Refund.class)).contains(NO_FACTORY)
                .containsOnlyOnce(RECEIVERS).doesNotContainPattern(sessions);
    }

    @Test
    void aCastToIbmsClassCreatesNoFactory() throws IOException {
        assertThat(migrate(Order.class, Casting.class, Locator.class)).contains("Casting.class " + NO_FACTORY);
    }

    @Test
    void codeThatLooksNothingUpNeedsNoFactory() throws IOException {
        assertThat(migrate(Order.class, Library.class)).doesNotContain(NO_FACTORY);
    }

    @Test
    void backstopsLibrariesAndAMereNameOfSpringsAreNoSenders() throws IOException {
        assertThat(migrate(Order.class, Locator.class,
                "io/github/backstop/ejb/Any.class", TestInput.classNaming("javax/jms/ConnectionFactory"),
                "a/Any.class", TestInput.classWithStrings("org.springframework.jms.listener.")))
                .doesNotContain(NO_FACTORY);
    }

    @Test
    void springsTemplateNeedsAFactoryToo() throws IOException {
        assertThat(migrate(Order.class, "context.xml", "<beans><jee:jndi-lookup id='cf' jndi-name='amq/Factory'/>"
                + "<bean class='org.springframework.jms.core.JmsTemplate'/></beans>"))
                .contains("context.xml " + NO_FACTORY);
    }

    @ParameterizedTest
    @ValueSource(classes = {WithFactory.class, WithDefaultFactory.class, WithOwnFactory.class})
    void aFactoryFromAnotherSourceIsNotMissed(Class<?> source) throws IOException {
        assertThat(migrate(Locator.class, source)).doesNotContain(NO_FACTORY);
    }

    @Test
    void aCellNeedsOnlyToHaveAFactory() throws IOException {
        TestCell cell = new TestCell(directory);
        String archive = input.write("a.jar", zip(Sender.class, Locator.class)).toString();
        assertThat(cell.migrate("--ear", archive)).doesNotContain(NO_FACTORY);

        cell.write("resources.xml", "<xmi:XMI" + TestCell.XMI + "/>");
        assertThat(cell.migrate("--ear", archive)).contains(NO_FACTORY);
    }

    @Test
    void nothingInARemovedClientCounts() throws IOException {
        byte[] namingIbmsJdk = TestInput.classWithStrings("IBMJCE");
        assertRemoved(zip("com/ibm/any/Provider.class", namingIbmsJdk, "com/ibm/mq/MQQueue.class", "a stand-in",
                "trace.properties", "factory=jms/trace"));

        assertThat(migrate(Order.class, "com/ibm/any/Provider.class", namingIbmsJdk)).contains("IBMJCE");
    }

    @Test
    @Tag("tools")
    void ibmsRealClientLeavesACleanVerdict() throws Exception {
        assertRemoved(Files.readAllBytes(
                Path.of(MQConnectionFactory.class.getProtectionDomain().getCodeSource().getLocation().toURI())));
    }

    private void assertRemoved(byte[] client) throws IOException {
        assertThat(input.migrateOnce(input.write("a.war", zip("WEB-INF/lib/mq.jar", client))))
                .contains("BSTP2400I a.war runs on Payara, WildFly, Liberty").doesNotContain("BSTP0703W");
        assertThat(input.converted("a.war", "WEB-INF/lib/mq.jar")).isEmpty();
    }
}
