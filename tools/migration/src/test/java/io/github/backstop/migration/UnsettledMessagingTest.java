// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.Stateless;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messaging settings that the migration cannot know are reported: those in expressions and in unread files. */
class UnsettledMessagingTest {
    private static final String CLEAN = "NOTHING_FOUND NOTHING_FOUND NOTHING_FOUND";
    private static final String UNSETTLED = "FAILS_IF_CALLED FAILS_IF_CALLED FAILS_IF_CALLED";
    private static final String EJB_JAR = "META-INF/ejb-jar.xml";

    @MessageDriven(name = "Order")
    static class Order { }

    @MessageDriven(name = "Regional", activationConfig =
            @ActivationConfigProperty(propertyName = "messageSelector", propertyValue = "region='${shop.region}'"))
    static class Regional { }

    @Stateless(name = "Sender")
    static class Sender {
        @Resource(name = "jms/out")
        Queue queue;
    }

    @Stateless(name = "VariableSender")
    static class VariableSender {
        @Resource(lookup = "jms/${out}")
        Queue queue;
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

    private static String ejbJar(String bean, String... properties) {
        return "<ejb-jar version='3.2'><enterprise-beans><message-driven><ejb-name>" + bean + "</ejb-name>"
                + "<activation-config>" + Stream.of(properties).map(TestCell::property).collect(Collectors.joining())
                + "</activation-config></message-driven></enterprise-beans></ejb-jar>";
    }

    @ParameterizedTest
    @ValueSource(classes = {Regional.class, VariableSender.class})
    void anExpressionInAnAnnotationIsCleanNowhere(Class<?> bean) throws Exception {
        String report = migrate(bean);
        assertThat(input.runsOn()).isEmpty();
        assertThat(report).contains("BSTP0706W").doesNotContain("WebSphere variable", "since the port has its value");
    }

    @ParameterizedTest
    @ValueSource(strings = {"messageSelector", "subscriptionName", "destination", "destinationLookup",
        "connectionFactoryLookup", "destinationType", "subscriptionDurability", "maxPoolDepth"})
    void norIsOneInTheStandardDescriptor(String property) throws Exception {
        migrate(Order.class, EJB_JAR, ejbJar("Order", property + "=${a}"));
        assertThat(input.runsOn()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resources.xml | <Resource id="in" type="Queue">destination=IN</Resource>
            resources.xml | <Resource id="cf" type="TopicConnectionFactory"/>
            resources.xml | <Resource id="ra" type="ActiveMQResourceAdapter"/>
            resources.xml | <Container id="c" ctype="MESSAGE"/>
            application.properties | in = new://Resource?type=javax.jms.Topic
            module.properties | mdb.activation.messageSelector = a=1
            weblogic-ejb-jar.xml | <resource-env-ref-name>jms/out</resource-env-ref-name>
            weblogic.xml | <wls:res-ref-name>java:comp/env/jms/out</wls:res-ref-name>
            weblogic.xml | <message-destination-descriptor></message-destination-descriptor>
            openejb-jar.xml | <resource-link res-ref-name="jms/out" res-id="q"/>
            orion-ejb-jar.xml | <resource-env-ref-mapping name="jms/out" location="q"/>
            context.xml | <ResourceLink name="jms/out" global="q"/>""")
    @Tag("slow")
    void anotherServersResourcesAndMappingsCountUnlessWebSphereBinds(String file, String text) throws Exception {
        assertThat(migrate(Sender.class, "META-INF/" + file, text)).containsPattern("BSTP0703W .*/" + file);
        assertThat(input.results()).isEqualTo(UNSETTLED);

        migrate(Sender.class, "META-INF/" + file, text, "META-INF/ibm-ejb-jar-bnd.xml", "<ejb-jar-bnd><session "
                + "name='Sender'><resource-env-ref name='jms/out' binding-name='jms/q'/></session></ejb-jar-bnd>");
        assertThat(input.results()).isEqualTo(CLEAN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resources.xml | <Resource id="QueueStore" type="DataSource"/>
            weblogic.xml | <res-ref-name>jdbc/shop</res-ref-name>
            web_merged.xml | <resource-env-ref-name>jms/out</resource-env-ref-name>
            spring.xml | <jndi-lookup jndi-name="jms/out" resource-ref="true"/><message-driven-channel-adapter/>""")
    void otherFilesDoNot(String file, String text) throws Exception {
        migrate(Sender.class, "META-INF/" + file, text);
        assertThat(input.results()).isEqualTo(CLEAN);
    }

    @ParameterizedTest
    @CsvSource({"ejb, in.jar, <message-driven/>, true", "ejb, in.jar, <ejb-jar/>, true",
        "ejb, out.jar, <ejb-jar/>, true", "web, a.war, <res-type>javax.jms.Queue</res-type>, true",
        "web, a.war, <web-app/>, false", "java, client.jar, <res-type>javax.jms.Queue</res-type>, false"})
    void anAlternativeDescriptorCountsIfItOrItsModuleHasMessaging(String type, String module, String text,
                                                                  boolean counts) throws Exception {
        String application = "<application version='7'><module><%1$s>%2$s</%1$s><alt-dd>dd/prod.xml</alt-dd></module>"
                .formatted(type, type.equals("web") ? "<web-uri>" + module + "</web-uri>" : module) + "</application>";

        String report = input.migrateOnce(input.write("a.ear", zip("META-INF/application.xml", application,
                "dd/prod.xml", text, "in.jar", zip(Order.class), "out.jar", zip(Sender.class),
                "a.war", zip("index.html", ""))));
        assertThat(input.results()).isEqualTo(counts ? UNSETTLED : CLEAN);
        assertThat(report.contains("alt-dd dd/prod.xml")).isEqualTo(counts);
    }

    @ParameterizedTest
    @ValueSource(strings = {"first failure (maximumRetries=0 or maxSequentialDeliveryFailures=0)",
        "besides ports and references", "clientId of its old", "Liberty: see BSTP2410W", "Name each bean"})
    @Tag("slow")
    void theReportSaysWhatIsLeftToDo(String text) throws Exception {
        assertThat(migrate(Order.class, "META-INF/jboss-ejb3.xml", ejbJar("*", "messageSelector=a = 1"), EJB_JAR,
                ejbJar("Order", "destinationType=javax.jms.Topic", "subscriptionDurability=Durable"))).contains(text);
    }

    @Test
    void aBeanWithAClientIdIsNotAskedForOne() throws Exception {
        assertThat(migrate(Order.class, EJB_JAR, ejbJar("Order", "destinationType=javax.jms.Topic",
                "subscriptionDurability=Durable", "clientId=me"))).contains("BSTP0507W").doesNotContain("clientId of");
    }
}
