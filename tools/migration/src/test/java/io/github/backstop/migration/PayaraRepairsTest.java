// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.annotation.Resources;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.interceptor.InvocationContext;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Queue;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What WebSphere accepts in annotations and descriptors, and Payara refuses at deployment. */
class PayaraRepairsTest {
    private static final String FACTORY = "java:comp/env/jms/cf";

    @Stateless(name = "Sender")
    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    @TransactionManagement(TransactionManagementType.BEAN)
    @Resources(@Resource(name = "java:comp/env/jms/out", type = Queue.class))
    public static class Sender implements Supplier<String> {
        @Resource(name = FACTORY)
        public ConnectionFactory factory;

        @Override
        @TransactionAttribute
        public String get() {
            return FACTORY;
        }
    }

    @Stateless
    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    @TransactionManagement(TransactionManagementType.CONTAINER)
    public static class Managed { }

    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public static class Base { }

    public static class Between extends Base { }

    @Stateless
    @TransactionManagement(TransactionManagementType.BEAN)
    public static class OwnChild extends Between { }

    @Stateless
    public static class ManagedChild extends Base { }

    public abstract static class Lifecycle {
        @PostConstruct
        public abstract void open() throws IOException;

        @PreDestroy
        public abstract void close() throws IllegalStateException, IOException;

        @PreDestroy
        public abstract void unchecked() throws IllegalStateException;

        @PostConstruct
        public abstract void intercept(InvocationContext call) throws Exception;

        public abstract void work() throws IOException;
    }

    /** Lets the JVM judge a converted class. */
    private static final class Loader extends ClassLoader {
        Loader() {
            super(PayaraRepairsTest.class.getClassLoader());
        }

        Class<?> define(String classFile) {
            return defineClass(null, classFile.getBytes(StandardCharsets.ISO_8859_1), 0, classFile.length());
        }
    }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private Class<?> converted(Class<?> type) throws IOException {
        return new Loader().define(input.converted("beans.jar", TestInput.entry(type)));
    }

    @Test
    void aLifecycleMethodLosesItsCheckedExceptions() throws Exception {
        assertThat(input.migrate(input.write("beans.jar", zip(Lifecycle.class, Managed.class))))
                .contains("removed the throws clause");

        assertThat(converted(Lifecycle.class).getDeclaredMethods()).hasSize(5)
                .filteredOn(method -> method.getExceptionTypes().length == 0).extracting(Method::getName)
                .containsExactlyInAnyOrder("open", "close");
    }

    @ParameterizedTest
    @CsvSource({"jta, java:jboss/datasources/Shop, jboss/datasources/Shop", "non-jta, java:/Shop, Shop",
        "jta, java:Shop, Shop", "jta, jdbc/Shop, jdbc/Shop", "jta, java:app/Shop, java:app/Shop"})
    void aPersistenceUnitLooksUpTheNameThatTheReportAsksFor(String kind, String old, String name) throws Exception {
        String file = "META-INF/persistence.xml";
        String report = input.migrate(input.write("shop.ear", zip("lib/units.jar", zip(file, """
                <persistence><persistence-unit name='shop'><%1$s-data-source>%2$s</%1$s-data-source></persistence-unit>
                </persistence>""".formatted(kind, old)), "beans.jar", zip(Managed.class))));

        assertThat(input.converted("shop.ear", "lib/units.jar", file)).contains(">" + name + "<");
        assertThat(input.converted("shop.ear", "lib/units.jar", file + ".original").isEmpty())
                .isEqualTo(old.equals(name));
        assertThat(report.contains("needs the resource " + name + ". ")).isEqualTo(!name.startsWith("java:"));
    }

    @Test
    void onlyABeanThatManagesItsTransactionsLosesItsAttributes() throws Exception {
        assertThat(input.migrate(input.write("beans.jar", zip(Sender.class, Managed.class))))
                .containsOnlyOnce("removed @TransactionAttribute");

        Class<?> sender = converted(Sender.class);
        assertThat(sender.getAnnotations()).hasSize(3).noneMatch(TransactionAttribute.class::isInstance);
        assertThat(sender.getMethod("get").getAnnotations()).isEmpty();
        assertThat(converted(Managed.class).getAnnotation(TransactionAttribute.class).value())
                .isEqualTo(TransactionAttributeType.REQUIRES_NEW);
    }

    @Test
    void aSuperclassInALibraryLosesItsAttributesToo() throws Exception {
        input.migrate(input.write("shop.ear", zip("beans.jar", zip(OwnChild.class), "lib/base.jar",
                zip(Base.class, Between.class))));

        assertThat(new Loader().define(input.converted("shop.ear", "lib/base.jar", TestInput.entry(Base.class)))
                .getDeclaredAnnotations()).isEmpty();
        assertThat(input.runsOn()).contains("Payara");
    }

    @Test
    void aSuperclassKeepsWhatAnotherBeanNeedsAndTheVerdictSaysSo() throws Exception {
        assertThat(input.migrate(input.write("beans.jar", zip(OwnChild.class, ManagedChild.class, Base.class,
                Between.class)))).contains("which Payara refuses for PayaraRepairsTest$OwnChild");

        assertThat(converted(Base.class).getDeclaredAnnotations()).hasSize(1);
        assertThat(input.runsOn()).containsExactly("WildFly", "Liberty");
    }

    @ParameterizedTest
    @CsvSource({"Bean, 0", "Container, 1"})
    void theDescriptorAloneCanMakeABeanManageItsTransactions(String type, int attributes) throws Exception {
        input.migrate(input.write("beans.jar", zip(Base.class, "META-INF/ejb-jar.xml", """
                <ejb-jar xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.2'><enterprise-beans><session>
                <ejb-name>Plain</ejb-name><ejb-class>%s</ejb-class><transaction-type>%s</transaction-type>
                </session></enterprise-beans></ejb-jar>""".formatted(Base.class.getName(), type))));

        assertThat(converted(Base.class).getDeclaredAnnotations()).hasSize(attributes);
    }

    @Test
    void anAnnotationAloneRemovesTheAttributesInTheDescriptor() throws Exception {
        input.migrate(input.write("beans.jar", zip(Sender.class, "META-INF/ejb-jar.xml", """
                <ejb-jar xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.2'><assembly-descriptor>
                <container-transaction><method><ejb-name>Sender</ejb-name></method></container-transaction>
                </assembly-descriptor></ejb-jar>""")));

        assertThat(input.converted("beans.jar", "META-INF/ejb-jar.xml")).contains("<assembly-descriptor")
                .doesNotContain("Sender");
    }

    @ParameterizedTest
    @CsvSource({"beans.jar, META-INF, method-permission, <role-name>clerk</role-name>, 0",
        "beans.jar, META-INF, method-permission, <unchecked/>, 3", "beans.war, WEB-INF, exclude-list, '', 0"})
    void anAnnotatedBeanWithPermissionsIsDeclared(String archive, String directory, String rule, String who,
                                                  int runsWithoutUsers) throws Exception {
        Object[] beans = archive.endsWith(".war") ? new Object[] {"WEB-INF/lib/b.jar", zip(Sender.class)}
                : new Object[] {TestInput.entry(Sender.class), TestInput.javax(Sender.class)};
        input.migrate(input.write(archive, zip(beans[0], beans[1], directory + "/ejb-jar.xml", """
                <ejb-jar xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.2'><display-name>a</display-name>
                <interceptors/><assembly-descriptor><%1$s>%2$s<method><ejb-name>Sender</ejb-name></method></%1$s>
                </assembly-descriptor></ejb-jar>""".formatted(rule, who))));

        assertThat(input.converted(archive, directory + "/ejb-jar.xml")).contains("</display-name><enterprise-beans>"
                + "<session><ejb-name>Sender</ejb-name></session></enterprise-beans><interceptors/>", rule);
        assertThat(input.runsOn()).hasSize(runsWithoutUsers);
        assertThat(input.written("liberty-server.xml").contains("appSecurity")).isEqualTo(runsWithoutUsers == 0);
    }

    @ParameterizedTest
    @CsvSource({"Orders, /Orders, true", "*, /*, true", "/a/*, /a/*, true", "*.do, *.do, true",
        "/a/*.do, /a/*.do, false"})
    void aUrlPatternGetsItsSlash(String pattern, String repaired, boolean onPayara) throws Exception {
        input.migrate(input.write("shop.war", zip(Sender.class, "WEB-INF/web.xml", """
                <web-app xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.1'><servlet-mapping>
                <url-pattern>%s</url-pattern></servlet-mapping></web-app>""".formatted(pattern))));

        assertThat(input.converted("shop.war", "WEB-INF/web.xml")).contains("<url-pattern>" + repaired + "<");
        assertThat(input.runsOn().contains("Payara")).isEqualTo(onPayara);
    }

    @Test
    void aReferenceHasOneSpellingEverywhereAndTheCodeKeepsItsOwn() throws Exception {
        input.migrate(input.write("beans.jar", zip(Sender.class, "META-INF/ejb-jar.xml", """
                <ejb-jar xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.2'><enterprise-beans><session>
                <ejb-name>Sender</ejb-name><resource-ref><res-ref-name>java:comp/env/jms/cf</res-ref-name>
                </resource-ref></session></enterprise-beans></ejb-jar>""", "META-INF/ibm-ejb-jar-bnd.xml", """
                <ejb-jar-bnd xmlns='http://websphere.ibm.com/xml/ns/javaee'><session name='Sender'>
                <resource-ref name='java:comp/env/jms/cf' binding-name='jms/QCF'/></session></ejb-jar-bnd>""")));

        Class<?> sender = converted(Sender.class);
        assertThat(sender.getField("factory").getAnnotation(Resource.class).name()).isEqualTo("jms/cf");
        assertThat(sender.getAnnotation(Resources.class).value()[0].name()).isEqualTo("jms/out");
        assertThat(((Supplier<?>) sender.getConstructor().newInstance()).get()).isEqualTo(FACTORY);
        for (String file : new String[] {"ejb-jar", "glassfish-ejb-jar", "jboss-ejb3", "ibm-ejb-jar-bnd"}) {
            assertThat(input.converted("beans.jar", "META-INF/" + file + ".xml")).contains("jms/cf")
                    .doesNotContain("java:comp/env");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "resource-ref | res-ref-name | <res-type>javax.jms.Queue</res-type> | false",
        "resource-ref | res-ref-name | '' | false",
        "resource-env-ref | resource-env-ref-name | '' | false",
        "resource-env-ref | resource-env-ref-name | <resource-env-ref-type>a.B</resource-env-ref-type> | true",
        "message-destination-ref | message-destination-ref-name | '' | true"})
    void anInjectedQueueIsBoundHoweverTheDescriptorDeclaresIt(String kind, String name, String type, boolean stays)
            throws Exception {
        String declaration = "<%1$s><%2$s>jms/out</%2$s>%3$s</%1$s>".formatted(kind, name, type);
        input.migrate(input.write("beans.jar", zip(Sender.class, "META-INF/ejb-jar.xml", """
                <ejb-jar xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.2'><enterprise-beans>
                <session><ejb-name>Sender</ejb-name>%1$s</session><session><ejb-name>LooksUp</ejb-name>%1$s</session>
                </enterprise-beans></ejb-jar>""".formatted(declaration))));

        assertThat(input.converted("beans.jar", "META-INF/ejb-jar.xml")).contains("LooksUp</ejb-name><" + kind,
                "Sender</ejb-name><" + (stays ? kind : "/session"));
        assertThat(input.converted("beans.jar", "META-INF/glassfish-ejb-jar.xml").replaceFirst("(?s).*>Sender<", ""))
                .contains("<resource-env-ref-name>jms/out<", "<message-destination-ref-name>jms/out<");
    }

    @Test
    void theBindingsOfABeanThatIsGoneAreLeftOut() throws Exception {
        String report = input.migrate(input.write("beans.jar", zip(Sender.class, "META-INF/ibm-ejb-jar-bnd.xml", """
                <ejb-jar-bnd xmlns='http://websphere.ibm.com/xml/ns/javaee'><session name='Gone'>
                <resource-ref name='jms/cf' binding-name='jms/QCF'/></session></ejb-jar-bnd>""")));

        assertThat(report).contains("of bean Gone, which it does not have", "runs on Payara, WildFly, Liberty");
        assertThat(input.converted("beans.jar", "META-INF/glassfish-ejb-jar.xml")
                + input.converted("beans.jar", "META-INF/jboss-ejb3.xml")).contains("Sender").doesNotContain("Gone");
    }

    @Test
    void soAreItsPermissionsWhileThoseOfAnAnnotatedBeanStay() throws Exception {
        input.migrate(input.write("beans.jar", zip(Sender.class, "META-INF/ejb-jar.xml", """
                <ejb-jar xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.2'><assembly-descriptor>
                <security-role><role-name>clerk</role-name></security-role>
                <method-permission><role-name>clerk</role-name><method><ejb-name>Gone</ejb-name></method>
                <method><ejb-name>Sender</ejb-name></method></method-permission>
                <exclude-list><method><ejb-name>Gone</ejb-name></method></exclude-list>
                </assembly-descriptor></ejb-jar>""")));

        assertThat(input.converted("beans.jar", "META-INF/ejb-jar.xml"))
                .contains("<security-role>", "clerk</role-name><method><ejb-name>Sender<")
                .doesNotContain("Gone", "exclude-list");
    }

    @Test
    void forJavaxTheClassStaysAsItIs() throws Exception {
        input.migrate(input.write("beans.jar", zip(Sender.class)), "--target", "javax");

        assertThat(input.converted("beans.jar", TestInput.entry(Sender.class)))
                .isEqualTo(new String(TestInput.javax(Sender.class), StandardCharsets.ISO_8859_1));
    }

    @Test
    void aDescriptorKeepsTheAttributesOfItsOtherBeans() throws Exception {
        String method = "<method><ejb-name>%s</ejb-name><method-name>*</method-name></method>";
        input.migrate(input.write("beans.jar", zip("META-INF/ejb-jar.xml", """
                <ejb-jar xmlns='http://java.sun.com/xml/ns/j2ee' version='2.1'><enterprise-beans>
                <session><ejb-name>Own</ejb-name><transaction-type>Bean</transaction-type></session>
                <session><ejb-name>Other</ejb-name><transaction-type>Container</transaction-type></session>
                </enterprise-beans><assembly-descriptor>
                <container-transaction>%1$s<trans-attribute>Never</trans-attribute></container-transaction>
                <container-transaction>%1$s%2$s<trans-attribute>Required</trans-attribute></container-transaction>
                </assembly-descriptor></ejb-jar>""".formatted(method.replace("%s", "Own"),
                        method.replace("%s", "Other")))));

        assertThat(input.converted("beans.jar", "META-INF/ejb-jar.xml")).contains("<assembly-descriptor>"
                + "<container-transaction>" + method.replace("%s", "Other") + "<trans-attribute>Required<");
    }
}
