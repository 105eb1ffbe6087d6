// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.bcel.generic.ClassGen;
import org.apache.bcel.generic.ConstantPoolGen;
import org.apache.bcel.generic.ElementValuePairGen;
import org.apache.bcel.generic.FieldGen;
import org.apache.bcel.generic.ObjectType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What ran on JBoss, and would fail or lose messages after the move, gets no clean verdict. */
class JBossHabitsTest {
    private static final String SPRING_XML = "<beans xmlns:j='http://www.springframework.org/schema/";

    private final Path directory;
    private final TestInput input;

    JBossHabitsTest(@TempDir Path directory) {
        this.directory = directory;
        input = new TestInput(directory);
    }

    @ParameterizedTest
    @CsvSource({"javax.jms.Queue, name=@, Write lookup in place of name",
        "javax.jms.ConnectionFactory, name=@, Write lookup in place of name",
        "javax.sql.DataSource, name=@, Write lookup in place of name",
        "javax.jms.Queue, name=@ lookup=jms/other, Name it", "javax.jms.Queue, name=@ mappedName=@, Name it",
        "java.lang.String, name=@, Look up the new", "javax.transaction.TransactionManager, lookup=@, Use the new",
        "javax.transaction.TransactionManager, mappedName=@, Use the new"})
    void aResourceWithWildFlysNameNeedsAnEditElsewhere(String type, String members, String remedy) throws IOException {
        for (String name : List.of("java:jboss/jms/out", "java:/jms/out", "java:jms/out")) {
            input.migrate(injecting(type, members.replace("@", name)));
            assertThat(input.findings()).contains("on Payara and Liberty, "
                    + "application a.war has a @Resource with " + name + ", a name that only WildFly can have. "
                    + remedy);
            assertThat(input.results()).startsWith("CANNOT_START").endsWith("CANNOT_START");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"name=jms/out", "name=java:comp/env/jms/out", "lookup=java:jboss/jms/out",
        "name=out mappedName=java:/jms/out"})
    void aBindingReplacesAnyTarget(String members) throws IOException {
        input.migrate(injecting("javax.jms.Queue", members));

        assertThat(input.runsOn()).hasSize(3);
    }

    @Test
    void aDescriptorCannotHaveSuchANameEither() throws IOException {
        input.migrate(input.write("a.war", zip("WEB-INF/web.xml", "<web-app version='3.0'><resource-ref><res-ref-name>"
                + "java:jboss/jms/shop</res-ref-name><res-type>javax.jms.ConnectionFactory</res-type></resource-ref>"
                + "</web-app>")));

        assertThat(input.runsOn()).containsExactly("WildFly");
    }

    @Test
    void aCellsApplicationIsNotJudgedByJBossesNames() throws IOException {
        assertThat(input.migrate(new TestCell(directory).profile, "--ear",
                injecting("javax.jms.Queue", "name=java:jms/ClaimsIn"))).doesNotContain("only WildFly");
    }

    @Test
    void wildFlyIsKeptFromTakingOverOpenSessions() throws IOException {
        assertThat(input.migrate(input.write("setup.cli", AdapterVerdictTest.WILDFLY
                .replace("jms/shop)", "jms/shop, use-ccm=false)")))).doesNotContain("ccm");
        assertThat(input.written("wildfly.cli")).containsPattern("connection-definitions=.*, use-ccm=false");

        input.migrate(new TestCell(directory).profile);
        assertThat(input.written("wildfly.cli")).containsPattern("connection-definitions=.*, use-ccm=false");
    }

    private Path injecting(String type, String members) throws IOException {
        ClassGen owner = new ClassGen("a.Any", "java.lang.Object", "Any.java", 0, new String[0]);
        ConstantPoolGen pool = owner.getConstantPool();
        FieldGen field = new FieldGen(0, new ObjectType(type), "field", pool);
        field.addAnnotationEntry(BeanStyle.annotation(pool, "javax.annotation.Resource",
                Stream.of(members.split(" ", -1)).map(pair -> pair.split("=", 2))
                        .map(pair -> BeanStyle.text(pool, pair[0], pair[1])).toArray(ElementValuePairGen[]::new)));
        owner.addField(field.getField());
        return input.write("a.war", zip("WEB-INF/classes/a/Any.class", owner.getJavaClass().getBytes(),
                "WEB-INF/classes/a/Order.class", SkippedBeansTest.bean("a.Order")));
    }

    @Test
    void theOlderAnnotationsCanNameAnotherProviderOrAPool() throws IOException {
        assertThat(input.migrate(input.write("a.jar", BeanStyle.OLDER_ANNOTATION.jar("jms-ra.rar", "destination=IN"))))
                .contains("may be another provider's", "maxSequentialDeliveryFailures=0,");

        assertThat(input.migrate(input.write("a.jar", zip("a/Order.class",
                SkippedBeansTest.bean("a.Order", "org.jboss.annotation.ejb.PoolClass"))))).contains("has @PoolClass");
        assertThat(input.runsOn()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"org/springframework/jms/core/JmsTemplate setSessionTransacted",
        "org/springframework/jms/listener/DefaultMessageListenerContainer",
        "org/springframework/jms/config/DefaultJmsListenerContainerFactory",
        "Lorg/springframework/jms/annotation/JmsListener;", "org/springframework/integration/jms/dsl/Jms",
        "<bean parent='base' p:session-transacted='true'/>", "<property name='sessionTransacted' value='${a}'/>",
        "<bean class='org.apache.camel.component.jms.JmsComponent'/>",
        SPRING_XML + "jms'><j:listener-container acknowledge = '${mode}'/></beans>",
        SPRING_XML + "integration/jms'><j:message-driven-channel-adapter id='in'/></beans>"})
    void springsListenersAndTransactionsAreClean(String text) throws IOException {
        input.migrate(withLibrary("wmq.jmsra.rar", text));

        assertThat(input.runsOn()).hasSize(3);
    }

    private Path withLibrary(String adapter, String text) throws IOException {
        byte[] library = text.startsWith("<") ? zip("a.xml", text) : zip("Any.class", TestInput.classNaming(text));
        return input.write("a.ear", zip("orders.jar", BeanStyle.ANNOTATION.jar(adapter, "destination=IN"),
                "lib/listener.jar", library));
    }
}
