// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.jakarta.jms.MQQueue;
import jakarta.annotation.Resource;
import jakarta.annotation.security.PermitAll;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.Singleton;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.apache.bcel.generic.ClassGen;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application's archive: what is converted, what is repaired, and the verdict. */
class ApplicationsTest {
    private static final List<String> ALL = List.of("Payara", "WildFly", "Liberty");
    private static final String BINDING = """
            <ejb-jar-bnd xmlns='http://websphere.ibm.com/xml/ns/javaee'><message-driven name='Orders'>
            <listener-port name='OrderPort'/><resource-ref name='jms/cf' binding-name='jms/QCF'/>
            </message-driven></ejb-jar-bnd>""";

    @MessageDriven(name = "Orders")
    static class Orders {
        @Resource(name = "jms/cf")
        ConnectionFactory factory;
        @Resource(name = "jms/replies")
        Queue replies;
        @Inject
        Object service;
    }

    @MessageDriven(name = "ClaimBean", activationConfig = {
        @ActivationConfigProperty(propertyName = "Destination", propertyValue = "jms/Stale"),
        @ActivationConfigProperty(propertyName = "DestinationType", propertyValue = "javax.jms.Queue"),
        @ActivationConfigProperty(propertyName = "colour", propertyValue = "red")})
    static class Capitals { }

    @MessageDriven(name = "Early")
    static class ConstructorLookup {
        ConstructorLookup() throws NamingException {
            InitialContext.doLookup("java:comp/env/jms/cf");
        }
    }

    @Stateless(name = "Sender")
    static class Sender {
        @Resource(lookup = "ORDERS_CF")
        ConnectionFactory factory;
    }

    @Stateless
    @Singleton
    @PermitAll
    static class TwoKinds { }

    static class Casts {
        static MQQueue cast() throws NamingException {
            return (MQQueue) new InitialContext().lookup("jms/Out");
        }
    }

    static class Base {
        static MQQueueManager connect() throws MQException {
            return new MQQueueManager("QM1");
        }
    }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private static byte[] classNaming(String constant) {
        ClassGen type = new ClassGen("a.Any", "java.lang.Object", "Any.java", 0, new String[0]);
        type.getConstantPool().addUtf8(constant);
        return type.getJavaClass().getBytes();
    }

    private Path orders() throws IOException {
        return input.write("shop.ear", zip("orders.jar", zip(Orders.class, "META-INF/ibm-ejb-jar-bnd.xml", BINDING,
                "META-INF/beans.xml", "", "META-INF/SIGNER.SF", "digests")));
    }

    @Test
    void anArchiveAloneGetsItsResourcesFromItsBindingsAndAnnotations() throws Exception {
        assertThat(input.migrate(orders())).contains("BSTP2400I shop.ear runs on Payara, WildFly, Liberty");

        assertThat(input.written("secrets.env")).contains("MQ_HOST=\n", "MQ_PORT=1414\n", "MQ_PASSWORD=\n",
                "MQ_QUEUE_ORDERPORT=\n", "MQ_QUEUE_REPLIES=\n");
        assertThat(input.written("liberty-server.xml")).contains("<jmsConnectionFactory id=\"jms/QCF\"",
                "applicationSessions=\"WEBSPHERE\"", "baseQueueName=\"${env.MQ_QUEUE_REPLIES}\"",
                        "maximumRetries=\"0\"",
                "<feature>cdi-4.0<").doesNotContain("classProviderRef", "servlet", "persistence");
        assertThat(input.converted("shop.ear", "orders.jar", "META-INF/ibm-ejb-jar-bnd.xml"))
                .contains("binding-name=\"jms/replies\"", "activation-spec-binding-name=\"shop/orders/Orders\"");
        assertThat(input.converted("shop.ear", "orders.jar", "META-INF/beans.xml"))
                .contains("bean-discovery-mode=\"all\"");
    }

    @Test
    void forJavaxTheClassesStayUntouched() throws Exception {
        input.migrate(orders());
        input.migrate(orders(), "--target", "javax");

        assertThat(input.runsOn()).containsExactly("WildFly", "Liberty");
        assertThat(input.converted("shop.ear", "orders.jar", TestInput.entry(Orders.class)))
                .isEqualTo(new String(TestInput.javax(Orders.class), StandardCharsets.ISO_8859_1));
        assertThat(input.converted("shop.ear", "orders.jar", "META-INF/jboss-ejb3.xml")).doesNotContain("jakarta")
                .contains("java:/lp/OrderPort");
        assertThat(input.converted("shop.ear", "orders.jar", "META-INF/SIGNER.SF")).isEmpty();
        assertThat(input.written("liberty-server.xml")).contains("backstop-javax.rar", "mdb-3.2", "cdi-2.0")
                .doesNotContain("-4.0", "jakarta");
        assertThat(input.output("payara.sh")).doesNotExist();
        assertThat(input.written("report.txt")).containsPattern("BSTP2406I .* backstop-\\*-extras.zip");
        assertThat(input.run(orders(), "--target", "ee8").err()).contains("neither jakarta nor javax");
    }

    @Test
    void ibmsPackagesAreRenamedInLibrariesAndXmlAndBecomeVisible() throws Exception {
        Path ear = input.write("shop.ear", zip("lib/util.jar", zip(Casts.class), "shop.war", zip("WEB-INF/lib/util.jar",
                zip(Casts.class), "WEB-INF/spring.xml", "<bean class='com.ibm.mq.jms.MQQueue'/>")));

        assertThat(input.migrate(ear)).contains("BSTP2402I", "util.jar");
        assertThat(input.runsOn()).isEqualTo(ALL);
        String entry = TestInput.entry(Casts.class);
        assertThat(List.of(input.converted("shop.ear", "lib/util.jar", entry),
                input.converted("shop.ear", "shop.war", "WEB-INF/lib/util.jar", entry))).allSatisfy(code ->
                        assertThat(code).contains("com/ibm/mq/jakarta/jms/MQQueue").doesNotContain("com/ibm/mq/jms"));
        assertThat(input.converted("shop.ear", "shop.war", "WEB-INF/spring.xml")).contains("mq.jakarta.jms.MQQueue");
        assertThat(input.converted("shop.ear", "META-INF/MANIFEST.MF")).contains("deployment.backstop.rar export");
        assertThat(input.written("liberty-server.xml")).contains("<classloader classProviderRef=\"backstop\"/>");
        assertThat(input.written("payara.sh")).contains("class-loading-policy=global");
        for (String file : List.of("liberty-server.xml", "payara.sh", "wildfly.cli")) {
            assertThat(input.written(file)).contains("jms/Out", "BackstopMQQueue");
        }
    }

    @Test
    void theBaseApiBecomesVisibleAndABundledClientIsRemoved() throws Exception {
        input.migrate(input.write("shop.war", zip("WEB-INF/classes/" + TestInput.entry(Base.class),
                TestInput.javax(Base.class), "WEB-INF/lib/mq.jar",
                zip("com/ibm/mq/MQQueueManager.class", "a stand-in"),
                "META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nDependencies: org.slf4j, deployment.wmq.jmsra.rar\n")));

        assertThat(input.runsOn()).isEqualTo(ALL);
        assertThat(input.converted("shop.war", "WEB-INF/lib/mq.jar")).isEmpty();
        assertThat(input.converted("shop.war", "META-INF/MANIFEST.MF"))
                .contains("Dependencies: org.slf4j, deployment.backstop.rar export");
        assertThat(input.written("liberty-server.xml")).contains("classProviderRef", "servlet-6.0");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "WEB-INF/spring.xml | org.springframework.transaction.jta.WebSphereUowTransactionManager | Liberty",
        "WEB-INF/classes/jndi.properties | factory=com.ibm.websphere.naming.WsnInitialContextFactory | ",
        "WEB-INF/classes/a/Worker.class | Lcommonj/work/WorkManager; | ",
        "WEB-INF/classes/a/Old.class | com/ibm/mq/jms/JMSNotSupportedException | ",
        "WEB-INF/classes/a/Proxy.class | com/ibm/mq/connector/outbound/MQQueueProxy | ",
        "WEB-INF/classes/a/Rpc.class | javax/xml/rpc/Service | ",
        "index.jsp | import=com.ibm.websphere.cache.* | "})
    void apisThatAServerLacksAreFoundWhereverTheyAre(String file, String text, String runsOn) throws Exception {
        assertThat(input.migrate(input.write("shop.ear", zip("shop.war", zip(file,
                file.endsWith(".class") ? classNaming(text) : text)))))
                .containsPattern("BSTP2410W shop.ear fails on Payara, WildFly.* is called:\n  - .*\\Q" + Path.of(file));
        assertThat(input.runsOn()).isEqualTo(Stream.ofNullable(runsOn).toList());
    }

    @Test
    void commentsOwnClassesAndUnusedPartsOfFrameworksAreNoObstacle() throws Exception {
        input.migrate(input.write("shop.war", zip("WEB-INF/a.xml", "<a><!-- com.ibm.websphere.cache.Map --></a>",
                "WEB-INF/classes/com/ibm/ws/own/Own.class", TestInput.classNaming("com/ibm/ws/own/Own"),
                "WEB-INF/lib/spring-tx.jar", zip("org/springframework/Uow.class",
                        TestInput.classNaming("com/ibm/wsspi/uow/UOWManager javax/faces/Any")))), "--target=javax");

        assertThat(input.runsOn()).containsExactly("WildFly", "Liberty");
        assertThat(input.written("liberty-server.xml")).doesNotContain("jsf");
    }

    @Test
    void anEjb21DescriptorIsRepairedAndItsAnnotationsAreIgnored() throws Exception {
        String report = input.migrate(input.write("old.jar", zip(Capitals.class, "a/Old.class", classNaming(""),
                "META-INF/ejb-jar.xml", """
                <ejb-jar xmlns='http://java.sun.com/xml/ns/j2ee' version='2.1'><enterprise-beans id='M1'>
                <message-driven id='M1'><ejb-name>Old</ejb-name><ejb-class>a.Old</ejb-class>
                <message-destination-type>javax.jms.Queue</message-destination-type>
                </message-driven></enterprise-beans></ejb-jar>""")));

        assertThat(report).contains("removed the repeated id M1").doesNotContain("ClaimBean", "BSTP0502W");
        assertThat(input.converted("old.jar", "META-INF/ejb-jar.xml")).contains(
                "<enterprise-beans><message-driven id=\"M1\">",
                "</ejb-class><transaction-type>Container</transaction-type><message-destination-type>");
        assertThat(input.runsOn()).isEqualTo(ALL);
    }

    @Test
    void aRelativeLookupGetsAReferenceOnWildFly() throws Exception {
        input.migrate(input.write("sender.jar", zip(Sender.class)));

        assertThat(input.converted("sender.jar", "META-INF/jboss-ejb3.xml")).contains("<session><ejb-name>Sender<",
                "<resource-env-ref-name>ORDERS_CF</resource-env-ref-name><lookup-name>java:/ORDERS_CF<");
        assertThat(input.runsOn()).isEqualTo(ALL);
    }

    @Test
    void aBeanOfTwoKindsNeedsAChangeAndPermitAllNeedsNoSecurity() throws Exception {
        assertThat(input.migrate(input.write("two.jar", zip(TwoKinds.class)))).contains("several kinds of bean");
        assertThat(input.written("liberty-server.xml")).doesNotContain("appSecurity");
    }

    @Test
    void aLookupInTheConstructorFailsOnWildFlyAlone() throws Exception {
        assertThat(input.migrate(input.write("early.jar", zip(ConstructorLookup.class)))).contains("constructor");
        assertThat(input.runsOn()).containsExactly("Payara", "Liberty");
    }

    @Test
    void aBeansPropertiesMayBeginWithACapitalAndAFindingNamesTheBeansFile() throws Exception {
        TestCell cell = new TestCell(directory).specification();
        String report = cell.migrate("--ear", input.write("claims.ear", zip("claims-ejb.jar", zip(Capitals.class)))
                .toString());

        assertThat(report.lines().filter(line -> line.startsWith("BSTP0512W"))).singleElement().asString()
                .contains("colour=red", "ibm-ejb-jar-bnd.xml");
    }

    @Test
    void anUnboundBeanAndAMissingResourceOfACellAreInTheVerdict() throws Exception {
        assertThat(input.migrate(new TestCell(directory).profile, "--ear", input.write("more.jar",
                zip(Orders.class)))).contains("has bean Orders without a listener port", "needs the resource jms/cf");
        assertThat(input.runsOn()).isEmpty();
    }
}
