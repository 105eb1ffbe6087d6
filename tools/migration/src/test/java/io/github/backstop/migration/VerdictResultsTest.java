// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.classNaming;
import static io.github.backstop.migration.TestInput.classWithStrings;
import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A verdict separates what cannot start from what fails only if it is called, and says what it has not checked. */
class VerdictResultsTest {
    private static final String NOWHERE = "FAILS_IF_CALLED FAILS_IF_CALLED FAILS_IF_CALLED";
    private static final String ONLY_LIBERTY = "FAILS_IF_CALLED FAILS_IF_CALLED NOTHING_FOUND";
    private static final String EVERYWHERE = "NOTHING_FOUND NOTHING_FOUND NOTHING_FOUND";
    private static final String LIBERTY = """
            <server><featureManager><feature>mdb-4.0</feature></featureManager>
            <jmsConnectionFactory id='DefaultJMSConnectionFactory' jndiName='jms/any'><properties.wmqJms %s/>
            </jmsConnectionFactory></server>""";

    @Stateless
    static class Sender {
        @Resource(lookup = "jms/any")
        ConnectionFactory factory;
    }

    @Stateless
    static class Configured {
        @Resource(lookup = "shop/mode")
        String mode;
        @Resource(lookup = "java:global/shop/limit")
        int limit;
    }

    @Stateless
    static class DefaultSender {
        @Inject
        JMSContext context;
    }

    @JMSDestinationDefinition(name = "java:app/unused", interfaceName = "jakarta.jms.Queue")
    @Stateless
    static class Definer { }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private Path war(byte[] code, String bindings) throws IOException {
        return input.write("shop.war", zip("WEB-INF/classes/a/Any.class", code,
                "WEB-INF/ibm-ejb-jar-bnd.xml", "<ejb-jar-bnd>" + bindings + "</ejb-jar-bnd>"));
    }

    @ParameterizedTest
    @CsvSource({"ejblocal:shop.Pricing, " + ONLY_LIBERTY, "ejb/Pricing, " + ONLY_LIBERTY,
        "local:ejb/ejb/shop/TaxHome, " + ONLY_LIBERTY, "jta/usertransaction, " + ONLY_LIBERTY,
        "cell/persistent/shop/region, " + NOWHERE, "IbmX509, " + NOWHERE, "jdbc/Orders, " + NOWHERE,
        "ejb/Other, " + EVERYWHERE, "jdbc/queries.sql, " + EVERYWHERE, "java:comp/env/jdbc/db, " + EVERYWHERE})
    void webSpheresNamesInStringsCount(String text, String results) throws Exception {
        input.migrate(war(classWithStrings(text),
                "<session name='PricingBean'><interface class='shop.Pricing' binding-name='ejb/Pricing'/></session>"));

        assertThat(input.results()).isEqualTo(results);
    }

    @ParameterizedTest
    @CsvSource({"com/ibm/websphere/uow/UOWSynchronizationRegistry, " + ONLY_LIBERTY + ", mdb",
        "com/ibm/mq/jms/JMSParameterIsNullException, " + NOWHERE + ", mdb",
        "com/ibm/json/java/JSONObject, " + ONLY_LIBERTY + ", json-1.0",
        "com/ibm/websphere/security/auth/WSSubject, " + ONLY_LIBERTY + ", appSecurity"})
    void aMissingClassFailsOnlyItsCallers(String name, String results, String feature) throws Exception {
        assertThat(input.migrate(war(classNaming(name), ""))).contains("BSTP2401W", "BSTP2410W")
                .doesNotContain("cannot start");
        assertThat(input.results()).isEqualTo(results);
        assertThat(input.written("liberty-server.xml")).contains("<feature>" + feature);
    }

    @Test
    void anInjectedValueThatOnlyTheOldServerBindsBlocksTheStartElsewhere() throws Exception {
        Path archive = input.write("a.jar", zip(Configured.class));

        assertThat(input.migrate(input.write("server.xml", LIBERTY.formatted("").replace("</server>",
                "<jndiEntry jndiName='shop/mode' value='LIVE'/></server>")), "--ear", archive))
                .contains("has the value of shop/mode injected").doesNotContain("shop/limit");
        assertThat(input.results()).isEqualTo("CANNOT_START CANNOT_START NOTHING_FOUND");

        assertThat(input.migrate(input.write("standalone.xml", """
                <server xmlns='urn:jboss:domain:20.0'><profile><subsystem><bindings>
                <simple name='java:global/shop/limit' value='9'/></bindings></subsystem><subsystem><resource-adapters>
                <resource-adapter id='wmq'><archive>wmq.jakarta.jmsra.rar</archive></resource-adapter>
                </resource-adapters></subsystem></profile></server>"""), "--ear", archive))
                .contains("has the value of java:global/shop/limit injected");
    }

    @Test
    void anApiIsNotMissingOnTheServerThatTheInputCameFrom() throws Exception {
        input.migrate(input.write("server.xml", LIBERTY.formatted("")),
                "--ear", war(classNaming("com/ibm/websphere/cache/DistributedMap"), ""));

        assertThat(input.results()).isEqualTo(ONLY_LIBERTY);
    }

    @Test
    void aReferenceOrDefinitionThatNothingMayUseDoesNotBlockTheStart() throws Exception {
        TestCell cell = new TestCell(directory).write(TestCell.MODULE + "ejb-jar.xml", """
                <ejb-jar version='3.0'><enterprise-beans><message-driven><ejb-name>ClaimBean</ejb-name><resource-ref>
                <res-ref-name>jms/unbound</res-ref-name></resource-ref></message-driven>
                </enterprise-beans></ejb-jar>""");

        input.migrate(cell.profile, "--ear", input.write("claims.ear", zip("claims-ejb.jar", zip(Definer.class))));
        assertThat(input.results()).isEqualTo(NOWHERE);
    }

    @Test
    void aFindingThatBreaksAFactoryIsInTheVerdictOfItsUsers() throws Exception {
        Path server = input.write("server.xml", LIBERTY.formatted("ccdtURL='file:///ccdt.json' queueManager=' '"));

        assertThat(input.migrate(server, "--ear", input.write("a.jar", zip(Sender.class))))
                .containsPattern("  - server.xml:2 has a finding \\(BSTP0511W\\)");
        assertThat(input.results()).isEqualTo(NOWHERE);
        input.migrate(server, "--ear", war(classWithStrings("other"), ""));
        assertThat(input.results()).isEqualTo(EVERYWHERE);
    }

    @Test
    void aPortWithoutAnAddressCannotStart() throws Exception {
        TestCell cell = new TestCell(directory).replace("resources.xml", "\"CLIENT\"", "\"BINDINGS\"");
        input.migrate(cell.profile, "--ear", input.write("claims.ear", zip("claims-ejb.jar", zip("a", "b"))));

        assertThat(input.results()).isEqualTo("CANNOT_START CANNOT_START CANNOT_START");
    }

    @Test
    void otherFindingsAboutItsResourcesAreNamedAsNotChecked() throws Exception {
        assertThat(input.migrate(input.write("server.xml", LIBERTY.formatted("odd='1'")), "--ear",
                input.write("a.jar", zip(Sender.class))))
                .containsPattern("BSTP2411I not checked for a.jar: names that code computes.*BSTP0512W");
    }

    @Test
    void libertysDefaultFactoryKeepsItsId() throws Exception {
        input.migrate(input.write("server.xml", LIBERTY.formatted("")), "--ear",
                input.write("a.jar", zip(DefaultSender.class)));

        assertThat(input.results()).isEqualTo(ONLY_LIBERTY);
        assertThat(input.written("liberty-server.xml")).contains("id=\"DefaultJMSConnectionFactory\"");
    }
}
