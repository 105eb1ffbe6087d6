// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a descriptor says about a message-driven bean is carried over, or rules out a clean verdict. */
class ServerDescriptorsTest {
    private static final String CLEAN = "NOTHING_FOUND NOTHING_FOUND NOTHING_FOUND";
    private static final String UNSETTLED = "FAILS_IF_CALLED FAILS_IF_CALLED FAILS_IF_CALLED";
    private static final String GLASSFISH = "glassfish-ejb-jar.xml";
    private static final String JBOSS = "jboss-ejb3.xml";
    private static final String IBM = "ibm-ejb-jar-bnd.xml";

    @MessageDriven(name = "Reply")
    static class Reply {
        @Resource(name = "out")
        ConnectionFactory factory;
    }

    @MessageDriven(name = "Watcher")
    abstract static class Watcher implements Runnable { }

    @MessageDriven(name = "Watcher", messageListenerInterface = Runnable.class)
    abstract static class DeclaredWatcher implements Closeable, Runnable { }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private static String activation(String... pairs) {
        return Stream.of(pairs).map(TestCell::property)
                .collect(Collectors.joining("", "<activation-config>", "</activation-config>"));
    }

    /** Returns a descriptor whose entry for the bean has these children. */
    private static String descriptor(String file, String children) {
        String root = file.replaceAll("^ibm-|\\.xml$", "");
        if (file.startsWith("ibm-")) {
            return "<%1$s><message-driven name='Reply'>%2$s</message-driven></%1$s>".formatted(root, children);
        }
        boolean glassFish = file.endsWith("-ejb-jar.xml");
        return "<%1$s version='3.2'><enterprise-beans><%2$s><ejb-name>Reply</ejb-name>%3$s</%2$s></enterprise-beans>"
                .formatted(root, glassFish ? "ejb" : "message-driven", !glassFish ? children : children.replaceFirst(
                        "<activation-config>.*</activation-config>", "<mdb-resource-adapter><resource-adapter-mid>"
                                + "wmq.jmsra</resource-adapter-mid>$0</mdb-resource-adapter>")) + "</" + root + ">";
    }

    /** Takes the names of descriptors in turn with the children of the bean's entry. */
    private Path jar(String... entries) throws IOException {
        List<Object> files = new ArrayList<>(List.of(Reply.class));
        for (int i = 0; i < entries.length; i += 2) {
            files.addAll(List.of("META-INF/" + entries[i], descriptor(entries[i], entries[i + 1])));
        }
        return input.write("a.jar", zip(files.toArray()));
    }

    @ParameterizedTest
    @ValueSource(strings = {GLASSFISH, "payara-ejb-jar.xml", "sun-ejb-jar.xml", JBOSS, "jboss.xml"})
    void theSelectorOrderSubscriptionAndReferencesAreCarriedOver(String file) throws Exception {
        assertThat(input.migrate(jar(file, activation("destination=news", "destinationType=javax.jms.Topic",
                "messageSelector=a = 1", "MaxPoolDepth=1", "subscriptionDurability=Durable", "subscriptionName=own",
                "clientId=me") + "<resource-ref><res-ref-name>out</res-ref-name><jndi-name>jms/cf</jndi-name>"
                + "</resource-ref>"))).contains("maximumSessions=1,", "topicName=news", "out -> jms/cf");

        for (String written : List.of(file.startsWith("payara") ? file : GLASSFISH, JBOSS)) {
            assertThat(input.converted("a.jar", "META-INF/" + written)).contains("backstop", ">a = 1<", ">Durable<",
                    ">own<", ">me<");
        }
        assertThat(input.results()).isEqualTo(CLEAN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ejb-jar.xml | <message-destination-type>javax.jms.Topic</message-destination-type> | Topic jms/Reply
            sun-ejb-jar.xml | <jndi-name>jms/in</jndi-name> | destinationLookup=jms/in
            sun-ejb-jar.xml | <bean-pool><max-pool-size>1</max-pool-size></bean-pool> | maximumSessions=1,
            sun-ejb-jar.xml | <bean-pool><max-pool-size>64</max-pool-size></bean-pool> | maximumSessions=10,
            sun-ejb-jar.xml | <mdb-connection-factory><jndi-name>cf</jndi-name></mdb-connection-factory> | Lookup=cf
            jboss.xml | <destination-jndi-name>java:/queue/in</destination-jndi-name> | destinationLookup=queue/in
            jboss.xml | <mdb-client-id>me</mdb-client-id> | clientId=me""")
    void soAreTheOlderElements(String file, String element, String expected) throws Exception {
        assertThat(input.migrate(jar(file, element))).contains(expected);
        assertThat(input.results()).isEqualTo(CLEAN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ejb-jar.xml", GLASSFISH, "payara-ejb-jar.xml", "sun-ejb-jar.xml", JBOSS, "jboss.xml", IBM,
        "ibm-ejb-jar-ext.xml"})
    @Tag("slow")
    void anInventedElementIsReportedAtEveryDepth(String file) throws Exception {
        String clean = descriptor(file, file.startsWith("ibm") ? "" : activation("messageSelector=a = 1"));
        // the copy keeps the standard descriptor and IBM's, so only the bean's entry counts there
        int end = file.matches("(ibm|ejb).*") ? clean.indexOf("</message-driven>") : clean.length();
        input.migrateOnce(input.write("a.jar", zip(Reply.class, "META-INF/" + file, clean)));
        assertThat(input.results()).isEqualTo(CLEAN);

        for (int at = clean.indexOf("</"); at >= 0 && at <= end; at = clean.indexOf("</", at + 1)) {
            String text = new StringBuilder(clean).insert(at, "<invented>hunter2</invented>").toString();
            assertThat(input.migrateOnce(input.write("a.jar", zip(Reply.class, "META-INF/" + file, text)))).as(text)
                    .containsPattern("BSTP0703W .*/" + file + ".*invented").doesNotContain("hunter2");
            assertThat(input.results()).as(text).isEqualTo(UNSETTLED);
        }
    }

    static Stream<Object[]> unsettled() {
        return Stream.of(new Object[] {"weblogic-ejb-jar.xml", "", "[Reply] that is not read"},
                new Object[] {GLASSFISH, "<unclosed>", "cannot be read"},
                new Object[] {JBOSS, activation("maxSession=1"), "activation property maxSession"},
                new Object[] {"ejb-jar.xml", activation("maxSession=1"), "activation property maxSession"},
                new Object[] {GLASSFISH, activation("messageSelector=a = ${a}"), "expression in messageSelector"},
                new Object[] {"jboss.xml", "<resource-adapter-name>activemq</resource-adapter-name>", "activemq"},
                new Object[] {"ejb-jar.xml", "<message-destination-type>javax.jms.Topic</message-destination-type>"
                        + activation("destinationType=javax.jms.Queue"), "not its destinationType"});
    }

    @ParameterizedTest
    @MethodSource("unsettled")
    void whatIsNotCarriedOverIsNamedWithItsFile(String file, String children, String text) throws Exception {
        assertThat(input.migrate(jar(file, children)))
                .containsPattern("BSTP0703W .*/" + file + ".*" + Pattern.quote(text));
        assertThat(input.results()).isEqualTo(UNSETTLED);
    }

    @ParameterizedTest
    @CsvSource({"Reply, " + UNSETTLED, "*, " + UNSETTLED, "Other, " + CLEAN})
    void wildFlysSettingsOutsideTheEntryCount(String bean, String results) throws Exception {
        input.migrate(input.write("a.jar", zip(Reply.class, "META-INF/" + JBOSS, "<ejb-jar><assembly-descriptor><pool>"
                + "<ejb-name>" + bean + "</ejb-name></pool></assembly-descriptor></ejb-jar>")));
        assertThat(input.results()).isEqualTo(results);
    }

    @Test
    void descriptorsMustAgreeUnlessTheOriginIsKnown() throws Exception {
        String first = activation("destination=IN", "messageSelector=a = 1");
        input.migrate(jar(GLASSFISH, first, JBOSS, first));
        assertThat(input.results()).isEqualTo(CLEAN);

        assertThat(input.migrate(jar(GLASSFISH, first, IBM, "<listener-port name='P'/>"))).contains("with " + IBM);
        assertThat(input.results()).isEqualTo(UNSETTLED);

        input.migrate(jar("ejb-jar.xml", first, "jboss.xml", "<destination-jndi-name>q/b</destination-jndi-name>"));
        assertThat(input.results()).isEqualTo(UNSETTLED);

        Path jar = jar(GLASSFISH, first, JBOSS, first.replace("= 1", "= 2"));
        assertThat(input.migrate(jar)).contains("disagrees about [messageSelector]", "a = 1");
        assertThat(input.results()).isEqualTo(UNSETTLED);

        assertThat(input.migrate(input.write("mq.cli", "/subsystem=resource-adapters/resource-adapter=mq:add("
                + "archive=wmq.jakarta.jmsra.rar)"), "--ear", jar)).contains("a = 2").doesNotContain("disagrees");
    }

    @Test
    void aCellReadNoOtherServersDescriptor() throws Exception {
        String other = descriptor(GLASSFISH, activation("messageSelector=a = 1") + "<invented/>")
                .replace("Reply", "ClaimBean");

        assertThat(input.migrate(new TestCell(directory).ejbJar("3.0").profile, "--ear", input.write("claims.ear",
                zip("claims-ejb.jar", zip("META-INF/" + GLASSFISH, other, "META-INF/weblogic-ejb-jar.xml", other)))))
                .doesNotContain("a = 1");
        assertThat(input.results()).isEqualTo(CLEAN);
    }

    @ParameterizedTest
    @CsvSource({"a = 2, NOTHING_FOUND NOTHING_FOUND FAILS_IF_CALLED", "'', " + UNSETTLED})
    void anOverrideThatANewServerWouldIgnoreIsReported(String selector, String results) throws Exception {
        input.migrate(jar("ejb-jar.xml", activation("messageSelector=a = 1"),
                GLASSFISH, activation("messageSelector=" + selector)));
        assertThat(input.results()).isEqualTo(results);
    }

    @ParameterizedTest
    @ValueSource(classes = {Watcher.class, DeclaredWatcher.class})
    void aBeanThatIsNoJmsListenerKeepsItsOwnBinding(Class<?> watcher) throws Exception {
        String own = descriptor(GLASSFISH, activation("directory=/in")).replace("Reply", "Watcher")
                .replace("wmq.jmsra", "files");

        assertThat(input.migrate(input.write("a.jar", zip(Reply.class, watcher, "META-INF/" + GLASSFISH, own))))
                .contains("1 listener port", "Watcher, which listens to java.lang.Runnable");
        assertThat(input.written("payara.sh")).doesNotContain("Watcher");
        assertThat(input.converted("a.jar", "META-INF/" + GLASSFISH)).contains("lp/Reply", ">files<", ">/in<");
        assertThat(input.results()).isEqualTo(UNSETTLED);
    }
}
