// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.bcel.generic.ClassGen;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the old server gave an application and a new one does not, or has taken for itself. */
class VerdictsTest {
    private static final List<String> ALL = List.of("Payara", "WildFly", "Liberty");
    private static final String LIBERTY = """
            <server><featureManager><feature>mdb-4.0</feature>%s</featureManager>
            <jmsQueue jndiName='%s'><properties.wmqJms baseQueueName='ORDERS'/></jmsQueue></server>""";

    @Stateless
    static class Sender {
        @Resource(mappedName = "ConnectionFactory")
        ConnectionFactory factory;
    }

    static class FacesProducer {
        @Produces
        @RequestScoped
        ExternalContext context() {
            return FacesContext.getCurrentInstance().getExternalContext();
        }
    }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private static byte[] classUsing(String other) {
        ClassGen type = new ClassGen("shop.Any", "java.lang.Object", "Any.java", 0, new String[0]);
        type.getConstantPool().addClass(other);
        return type.getJavaClass().getBytes();
    }

    private Path war(String uses, Object... more) throws IOException {
        return input.write("shop.war", zip(Stream.concat(Stream.of("WEB-INF/classes/shop/Any.class", classUsing(uses)),
                Stream.of(more)).toArray()));
    }

    @Test
    void aFactoryWithWildFlysOwnNameNeedsAChangeThereForEveryApplication() throws Exception {
        String report = input.migrate(input.write("sender.jar", zip(Sender.class)), "--ear", war("java.util.List"));

        assertThat(report).contains("BSTP2407W", "connection-factory=InVmConnectionFactory:remove",
                "sender.jar needs these changes on WildFly", "shop.war needs these changes on WildFly");
        assertThat(input.runsOn()).containsOnly("Payara", "Liberty");
    }

    @ParameterizedTest
    @CsvSource({"jms/queue/DLQ, jms-queue=DLQ:remove", "JmsXA, activemq-ra", "jdbc/__default, Payara has"})
    void aTakenNameIsReportedWithoutAnApplicationToo(String name, String remedy) throws Exception {
        assertThat(input.migrate(input.write("server.xml", LIBERTY.formatted("", name)))).contains("BSTP2407W", remedy);
    }

    @ParameterizedTest
    @CsvSource({"org.apache.openjpa.persistence.PersistenceProviderImpl, ''", "org.hibernate.jpa.Provider, WildFly",
        "org.eclipse.persistence.jpa.PersistenceProvider, Payara Liberty", "shop.Own, Payara WildFly Liberty"})
    void aPersistenceProviderMustBeInTheServerOrTheArchive(String provider, String servers) throws Exception {
        input.migrate(war("java.util.List", "WEB-INF/classes/META-INF/persistence.xml",
                "<persistence><persistence-unit><provider>%s</provider></persistence-unit></persistence>"
                        .formatted(provider)));

        assertThat(String.join(" ", input.runsOn())).isEqualTo(servers);
    }

    @ParameterizedTest
    @CsvSource({"com.ibm.json.java.JSONObject, needs WebSphere or Liberty",
        "com.ibm.ivj.ejb.runtime.AbstractAccessBean, no new server has"})
    void aLibraryCanNeedOtherPackagesThatCameWithWebSphere(String name, String where) throws Exception {
        assertThat(input.migrate(war("java.util.List", "WEB-INF/lib/a.jar", zip("b/Any.class", classUsing(name)))))
                .contains("uses [" + name + "], which " + where);
    }

    @ParameterizedTest
    @CsvSource({"default_host, Payara WildFly Liberty", "shop_host, Payara WildFly"})
    void libertyNeedsTheVirtualHostOfAWebModule(String host, String servers) throws Exception {
        input.migrate(war("java.util.List", "WEB-INF/ibm-web-bnd.xml",
                "<web-bnd><virtual-host name='" + host + "'/></web-bnd>"));

        assertThat(String.join(" ", input.runsOn())).isEqualTo(servers);
    }

    @Test
    void aFindingNamesTheServersThatItIsAbout() throws Exception {
        input.migrate(war("java.util.List", "WEB-INF/classes/META-INF/persistence.xml", """
                <persistence><persistence-unit><provider>org.eclipse.persistence.jpa.PersistenceProvider</provider>
                </persistence-unit></persistence>"""));

        assertThat(input.findings())
                .containsPattern("BSTP0703W .*: on WildFly, application shop.war names the provider");
    }

    @Test
    void aWildFlyThatHadTheNameKeepsIt() throws Exception {
        assertThat(input.migrate(input.write("mq.cli", """
                /subsystem=resource-adapters/resource-adapter=mq:add(archive=wmq.jakarta.jmsra.rar)
                /subsystem=resource-adapters/resource-adapter=mq/connection-definitions=cf:add(jndi-name=java:/JmsXA, \\
                    class-name=com.ibm.mq.jakarta.connector.outbound.ManagedConnectionFactoryImpl)
                """))).contains("JmsXA").doesNotContain("BSTP2407W");
    }

    @ParameterizedTest
    @CsvSource({"com.acme.shared.Prices, com.acme.shared, ", "[[Lcom.acme.shared.Prices;, com.acme.shared, ",
        "org.slf4j.Logger, org.slf4j, WildFly"})
    void aLibraryThatTheArchiveLacksIsNamed(String uses, String named, String runsOn) throws Exception {
        assertThat(input.migrate(war(uses))).contains("Any.class uses the packages [" + named + "]");
        assertThat(input.runsOn()).isEqualTo(Stream.ofNullable(runsOn).toList());
    }

    @Test
    void aBundledLibraryServesAndMayItselfNameWhatIsAbsent() throws Exception {
        byte[] prices = zip("com/acme/shared/Prices.class", classUsing("com.acme.optional.Cache"));

        input.migrate(war("com.acme.shared.Prices", "WEB-INF/lib/prices.jar", prices));
        assertThat(input.runsOn()).isEqualTo(ALL);

        input.migrate(input.write("shop.ear", zip("prices.jar", prices, "shop.war",
                zip("WEB-INF/classes/shop/Any.class", classUsing("com.acme.shared.Prices")))));
        assertThat(input.runsOn()).isEqualTo(ALL);
    }

    @Test
    void aProducerOfWhatFacesNowProducesNeedsAChangeOnlyForJakarta() throws Exception {
        Path war = input.write("shop.war", zip("WEB-INF/classes/" + TestInput.entry(FacesProducer.class),
                TestInput.javax(FacesProducer.class)));

        assertThat(input.migrate(war)).contains("ExternalContext, which is ambiguous");
        assertThat(input.runsOn()).isEmpty();
        input.migrate(war, "--target=javax");
        assertThat(input.runsOn()).containsExactly("WildFly", "Liberty");
    }

    @Test
    void aBeanThatOnlyTheDescriptorHasIsNamed() throws Exception {
        assertThat(input.migrate(input.write("beans.jar", zip("META-INF/ejb-jar.xml", """
                <ejb-jar xmlns='http://xmlns.jcp.org/xml/ns/javaee' version='3.2'><enterprise-beans><session>
                <ejb-name>Prices</ejb-name><ejb-class>com.acme.Prices</ejb-class></session></enterprise-beans>
                </ejb-jar>""")))).contains("ejb-jar.xml needs [com.acme.Prices]");
        assertThat(input.runsOn()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"jsonp-2.1, Liberty", "cicsts:core-1.0, ", "zosTransaction-1.0, "})
    void libertyKeepsItsLibrariesButNotAnotherProductsFeature(String feature, String runsOn) throws Exception {
        input.migrate(input.write("server.xml", LIBERTY.formatted("<feature>" + feature + "</feature>", "jms/in")),
                "--ear", war("com.acme.shared.Prices"));

        assertThat(input.runsOn()).isEqualTo(Stream.ofNullable(runsOn).toList());
    }
}
