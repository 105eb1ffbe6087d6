// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.render;

import static io.github.backstop.description.render.TestProject.zip;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.render.TestProject.Run;
import io.github.backstop.description.write.Conversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renders a release of an EAR that was written for WebSphere, with what its cell had moved into the description. */
class ReleaseTest {
    private static final String DESCRIPTION = TestProject.CONNECTION + """
                clientId: freight01
              jms/other:
                queueManager: QM1
            destinations:
              jms/tariffs:
                baseTopicName: tariffs/sea
            ports:
              BookingLP:
                connectionFactoryLookup: jms/other
                queueName: BOOKINGS
              TariffLP:
                connectionFactoryLookup: jms/cf
                destinationLookup: jms/tariffs
            applications:
              freight.ear:
                archive: target/freight-1.0.ear
                origin: websphere
                modules:
                  beans.jar:
                    beans:
                      Booking:
                        port: BookingLP
                        references:
                          jms/Out: jms/other
                        environment:
                          desk: harbour
                      Tariff:
                        port: TariffLP
                        activation:
                          subscriptionName: freight/Tariff
            """;
    private static final String BEANS = """
            <ejb-jar version='%s'><enterprise-beans>
            <message-driven id='B'><ejb-name>Booking</ejb-name>
              <env-entry><env-entry-name>desk</env-entry-name><env-entry-value>test</env-entry-value></env-entry>
              <resource-ref id='R'><res-ref-name>jms/Out</res-ref-name><res-type>javax.jms.ConnectionFactory</res-type>
              </resource-ref></message-driven>
            <message-driven><ejb-name>Tariff</ejb-name><activation-config><activation-config-property>
              <activation-config-property-name>subscriptionDurability</activation-config-property-name>
              <activation-config-property-value>Durable</activation-config-property-value>
            </activation-config-property></activation-config></message-driven>
            </enterprise-beans></ejb-jar>""";

    private TestProject project;

    @BeforeEach
    void build(@TempDir Path directory) throws IOException {
        project = new TestProject(directory);
        release("META-INF/ejb-jar.xml", BEANS.formatted("3.0"));
    }

    private void release(Object... entries) throws IOException {
        project.write("target/freight-1.0.ear", zip("beans.jar", zip(entries)));
    }

    private String descriptor(String name) throws IOException {
        return project.written("apps/freight.ear", "beans.jar", "META-INF/" + name);
    }

    private String fingerprint(String description) throws IOException {
        return Conversion.all(project.plan(description)).get(0).fingerprint();
    }

    @Test
    void theCopyHasTheApplicationsNameAndTheBindingsOfTheFile() throws IOException {
        Run run = project.render(DESCRIPTION);

        assertThat(run.out()).as(run.err()).contains("BSTP2400I freight.ear runs on Payara, WildFly, Liberty");
        assertThat(descriptor("ejb-jar.xml")).contains("jakarta.jms.ConnectionFactory", ">harbour<");
        assertThat(descriptor("glassfish-ejb-jar.xml")).contains("<jndi-name>jms/other<", ">lp/BookingLP<",
                ">freight/Tariff<");
        assertThat(descriptor("jboss-ejb3.xml")).contains("<lookup-name>java:/jms/other<");
        assertThat(descriptor("ibm-ejb-jar-bnd.xml")).contains("binding-name=\"jms/other\"",
                "activation-spec-binding-name=\"freight/beans/Booking\"");
        assertThat(project.written("production.mqsc")).contains("MDURMDL(", "SUB,RESUME")
                .doesNotContain("DEFINE QLOCAL('BOOKINGS')");
    }

    @Test
    void theFileOverridesTheBindingsInTheArchive() throws IOException {
        release("META-INF/ejb-jar.xml", BEANS.formatted("3.0"), "META-INF/ibm-ejb-jar-bnd.xml", """
                <ejb-jar-bnd><message-driven name='Booking'><listener-port name='TestLP'/>
                <env-entry name='desk' value='stale'/><resource-ref name='jms/Out' binding-name='jms/stale'>
                <authentication-alias name='stale'/></resource-ref></message-driven></ejb-jar-bnd>""");

        assertThat(project.render(DESCRIPTION).out()).contains("runs on Payara, WildFly, Liberty");

        assertThat(descriptor("ibm-ejb-jar-bnd.xml")).contains("jms/other", "harbour")
                .doesNotContain("stale", "TestLP");
        assertThat(descriptor("glassfish-ejb-jar.xml")).contains("jms/other").doesNotContain("stale", "TestLP");
        assertThat(descriptor("ejb-jar.xml")).contains(">harbour<");
    }

    @Test
    void theFileOverridesTheBindingsOfAnOlderModule() throws IOException {
        release("META-INF/ejb-jar.xml", BEANS.formatted("2.1"), "META-INF/ibm-ejb-jar-bnd.xmi", """
                <EJBJarBinding xmlns:xmi='http://www.omg.org/XMI'>
                <ejbBindings xmi:type='ejbbnd:MessageDrivenBeanBinding' listenerInputPortName='TestLP'>
                <enterpriseBean href='META-INF/ejb-jar.xml#B'/><resRefBindings jndiName='jms/stale'>
                <bindingResourceRef href='META-INF/ejb-jar.xml#R'/></resRefBindings></ejbBindings></EJBJarBinding>""");

        assertThat(project.render(DESCRIPTION).out()).contains("runs on Payara, WildFly, Liberty");

        assertThat(descriptor("ibm-ejb-jar-bnd.xmi")).contains("jndiName=\"jms/other\"").doesNotContain("stale");
    }

    @Test
    void libertyCannotBindAnOlderModuleWithoutItsBindings() throws IOException {
        release("META-INF/ejb-jar.xml", BEANS.formatted("2.1"));

        assertThat(project.render(DESCRIPTION).out()).contains("runs on Payara, WildFly as", "fails on Liberty",
                "which lack jms/Out");
    }

    @Test
    void onlyAnotherInputNeedsAnotherArchive() throws IOException {
        String first = fingerprint(DESCRIPTION);
        Files.copy(project.directory.resolve("target/freight-1.0.ear"), project.directory.resolve("freight-1.1.ear"));

        assertThat(List.of(DESCRIPTION.replace("target/freight-1.0", "freight-1.1"),
                DESCRIPTION.replace("BOOKINGS", "NEW.BOOKINGS"), DESCRIPTION.replace("tariffs/sea", "tariffs/air")))
                .allSatisfy(same -> assertThat(fingerprint(same)).isEqualTo(first));
        assertThat(List.of(DESCRIPTION.replace("harbour", "airport"),
                DESCRIPTION.replace("Out: jms/other", "Out: jms/cf")))
                .allSatisfy(other -> assertThat(fingerprint(other)).isNotEqualTo(first));
        release("META-INF/ejb-jar.xml", BEANS.formatted("3.0"), "notes.txt", "new");
        assertThat(fingerprint(DESCRIPTION)).isNotEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            port: BookingLP        | transactionTimeout: 9 | :31: the bean Booking of beans.jar has no port
            ' Booking:'            | ' Bookng:'            | :31: beans.jar in freight-1.0.ear has no bean Bookng (did
            beans.jar:             | beans-1.0.jar:        | :29: freight-1.0.ear has no module beans-1.0.jar. It has [
            subscriptionName: .*   | startTimeout: 9       | :37: Tariff has a durable subscription without a name
            """)
    void whatDoesNotFitTheArchiveIsRefused(String old, String changed, String message) throws IOException {
        Run run = project.render(DESCRIPTION.replaceFirst(old, changed));

        assertThat(run.exit()).isOne();
        assertThat(run.err()).contains(message);
    }

    @Test
    void aMisspeltReferenceIsNamed() throws IOException {
        assertThat(project.render(DESCRIPTION.replace("jms/Out:", "jms/Oud:")).out())
                .contains("binds jms/Oud of bean Booking, but no such reference was found (did you mean jms/Out?)");
    }

    @Test
    void aResourceThatTheServerMayHaveIsOnlyAWarning() throws IOException {
        Run run = project.render(DESCRIPTION.replace("Out: jms/other", "Out: jms/native"));

        assertThat(run.exit()).isZero();
        assertThat(run.out()).contains("see BSTP2421W below", "needs the resource jms/native")
                .doesNotContain("BSTP2400I", "BSTP2410W");
    }

    @Test
    void aBuildWithoutItsBeansClassCannotStart() throws IOException {
        release("META-INF/ejb-jar.xml", BEANS.formatted("3.0").replace("Booking</ejb-name>",
                "Booking</ejb-name><ejb-class>freight.Booking</ejb-class>"));

        Run run = project.render(DESCRIPTION);

        assertThat(run.exit()).isOne();
        assertThat(run.out()).contains("cannot start", "needs [freight.Booking]");
    }

    @Test
    void onLibertyABeansOwnPropertyWouldOverrideTheFile() throws IOException {
        release("META-INF/ejb-jar.xml", BEANS.formatted("3.0").replace("subscriptionDurability", "subscriptionName"));

        Run run = project.render(DESCRIPTION.replace("subscriptionName:",
                "subscriptionDurability: Durable\n              subscriptionName:"));

        assertThat(run.exit()).isOne();
        assertThat(run.out()).contains("on Liberty: it cannot start", "with its own subscriptionName");
        assertThat(project.render(Files.readString(project.directory.resolve("backstop.yaml")), "--server", "payara"))
                .satisfies(alone -> assertThat(alone.exit()).isZero())
                .satisfies(alone -> assertThat(alone.out()).doesNotContain("Liberty"));
    }

    @Test
    void aSelectorInAReplacedDescriptorIsKept() throws IOException {
        release("META-INF/ejb-jar.xml", BEANS.formatted("3.0"), "META-INF/jboss-ejb3.xml", """
                <ejb-jar><enterprise-beans><message-driven><ejb-name>Booking</ejb-name><activation-config>
                <activation-config-property>
                <activation-config-property-name>messageSelector</activation-config-property-name>
                <activation-config-property-value>desk = 2</activation-config-property-value>
                </activation-config-property></activation-config></message-driven></enterprise-beans></ejb-jar>""");

        project.render(DESCRIPTION.replace("origin: websphere", ""));

        assertThat(List.of(descriptor("jboss-ejb3.xml"), descriptor("glassfish-ejb-jar.xml"),
                project.written("liberty-server.xml"))).allMatch(text -> text.contains("desk = 2"));
    }

    @Test
    void theRolesOfAReplacedDescriptorAreKept() throws IOException {
        release("META-INF/ejb-jar.xml", BEANS.formatted("3.0"), "META-INF/glassfish-ejb-jar.xml", """
                <glassfish-ejb-jar><security-role-mapping><role-name>clerk</role-name><group-name>desk</group-name>
                </security-role-mapping><enterprise-beans><ejb><ejb-name>Rates</ejb-name>
                <jndi-name>ejb/rates</jndi-name></ejb></enterprise-beans></glassfish-ejb-jar>""");

        Run run = project.render(DESCRIPTION);

        assertThat(descriptor("glassfish-ejb-jar.xml")).contains("<role-name>clerk<", "lp/BookingLP");
        assertThat(run.out()).contains("the settings of [glassfish-ejb-jar.xml] in beans.jar besides");
    }

    @Test
    void anApplicationWithoutItsArchiveGetsDescriptorsAndNoVerdict() throws IOException {
        Run run = project.render(DESCRIPTION.replace("archive: target/freight-1.0.ear", "").replace("subscriptionName:",
                "subscriptionDurability: Durable\n              subscriptionName:"));

        assertThat(run.out()).as(run.err()).contains("not checked for freight.ear: anything").doesNotContain("runs on");
        assertThat(project.written("descriptors/freight.ear/beans.jar/jboss-ejb3.xml")).contains("java:/lp/BookingLP",
                "java:/jms/other");
    }

    @Test
    void anEntrysSecretGoesOnlyIntoTheArchive() throws IOException {
        project.write("secrets.env", "DESK='tiger'\n");
        String description = DESCRIPTION.replace("harbour", "${DESK}");

        project.render(description);
        project.render(description.replace("archive: target/freight-1.0.ear", ""));

        assertThat(descriptor("ejb-jar.xml")).contains(">tiger<");
        assertThat(project.written("descriptors/freight.ear/beans.jar/ibm-ejb-jar-bnd.xml")).contains("jms/other")
                .doesNotContain("tiger");
    }
}
