// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Beans and references are bound on the new servers as they were in WebSphere. */
class BindingsTest {
    private static final String XMI_BINDING = """
            <EJBJarBinding xmlns:xmi='http://www.omg.org/XMI'>
              <ejbBindings xmi:type='ejbbnd:MessageDrivenBeanBinding' listenerInputPortName='%s'>
                <enterpriseBean href='META-INF/ejb-jar.xml#M1'/>
                <resRefBindings jndiName='jms/ClaimsQCF'><bindingResourceRef href='x#R1'/></resRefBindings>
                <resourceEnvRefBindings jndiName='jms/ClaimsIn'><bindingResourceEnvRef href='x#R2'/>
                </resourceEnvRefBindings>
              </ejbBindings>
            </EJBJarBinding>""";
    private static final String REFERENCES = "<resource-ref name='jms/factory' binding-name='jms/ClaimsQCF'/>"
            + "<resource-env-ref name='jms/answers' binding-name='jms/ClaimsIn'/>";

    private TestCell cell;

    @BeforeEach
    void copyCell(@TempDir Path directory) throws IOException {
        cell = new TestCell(directory);
    }

    private static void assertBound(String payara, String wildFly) {
        assertThat(payara).contains("jms/factory</res-ref-name><jndi-name>jms/ClaimsQCF<",
                "jms/answers</resource-env-ref-name><jndi-name>jms/ClaimsIn<");
        assertThat(wildFly).contains("jms/factory</res-ref-name><lookup-name>java:/jms/ClaimsQCF<",
                "jms/answers</resource-env-ref-name><lookup-name>java:/jms/ClaimsIn<");
    }

    @Test
    void referencesAreBoundAndADataSourceIsAFinding() throws Exception {
        cell.replace(TestCell.BINDING, "</message-driven>",
                REFERENCES + "<resource-ref name='jdbc/db' binding-name='jdbc/Claims'/></message-driven>");

        assertThat(cell.migrate()).contains(" 2 findings\n", "BSTP2414I", "BSTP0701W", "jdbc/db to jdbc/Claims");
        assertBound(cell.descriptor("glassfish-ejb-jar.xml"), cell.descriptor("jboss-ejb3.xml"));
        assertThat(cell.descriptor("ibm-ejb-jar-bnd.xml")).contains("jms/answers", "jdbc/Claims",
                "<jca-adapter activation-spec-binding-name=\"claims/claims-ejb/ClaimBean\"/>")
                .doesNotContain("listener-port");
    }

    @Test
    void aModuleBeforeEjb3IsBoundByItsXmiFile() throws Exception {
        cell.ejbJar("2.1").write(TestCell.MODULE + "ibm-ejb-jar-bnd.xmi", XMI_BINDING.formatted("ClaimsPort"))
                .replace(TestCell.MODULE + "ejb-jar.xml", "</message-driven>", """
                        <resource-ref id='R1'><res-ref-name>jms/factory</res-ref-name></resource-ref>
                        <resource-env-ref id='R2'><resource-env-ref-name>jms/answers</resource-env-ref-name>
                        </resource-env-ref></message-driven>""").migrate();

        assertBound(cell.descriptor("glassfish-ejb-jar.xml"), cell.descriptor("jboss-ejb3.xml"));
        assertThat(cell.descriptor("ibm-ejb-jar-bnd.xmi")).doesNotContain("listenerInputPortName")
                .contains("activationSpecJndiName=\"claims/claims-ejb/ClaimBean\"");
    }

    @Test
    void aBindingForAnUndeclaredReferenceIsAFinding() throws Exception {
        cell.ejbJar("2.1").write(TestCell.MODULE + "ibm-ejb-jar-bnd.xmi", XMI_BINDING.formatted("ClaimsPort"));

        assertThat(cell.migrate()).contains("binding (jms/ClaimsQCF)", "a reference that its descriptor lacks");
    }

    @Test
    void aStaleXmiFileIsIgnored() throws Exception {
        cell.ejbJar("3.0").write(TestCell.MODULE + "ibm-ejb-jar-bnd.xmi", XMI_BINDING.formatted("OldPort"));

        assertThat(cell.migrate()).contains(" 2 findings\n", "BSTP2414I", "ibm-ejb-jar-bnd.xmi:1")
                .doesNotContain("OldPort");
        assertThat(cell.descriptor("glassfish-ejb-jar.xml")).contains("lp/ClaimsPort").doesNotContain("OldPort");
    }

    @Test
    void referencesOfAWebModuleAreBound() throws Exception {
        cell.write("applications/claims.ear/deployments/claims/w.war/WEB-INF/ibm-web-bnd.xml",
                "<web-bnd>" + REFERENCES + "</web-bnd>").migrate();

        assertBound(cell.written("claims.ear/w.war/glassfish-web.xml"), cell.written("claims.ear/w.war/jboss-web.xml"));
    }

    @Test
    void thePortOverridesTheBeansOwnDestination() throws Exception {
        cell.ejbJar("3.0", "destinationType=javax.jms.Queue", "destination=jms/ClaimsIn").migrate();

        for (String file : List.of("glassfish-ejb-jar.xml", "jboss-ejb3.xml")) {
            assertThat(cell.descriptor(file)).contains(TestCell.property("destinationType=jakarta.jms.Queue"),
                    TestCell.property("destinationLookup=" + (file.startsWith("jboss") ? "java:/" : "")
                            + "jms/ClaimsIn")).doesNotContain("CLAIMS.IN");
        }
        assertThat(cell.descriptor("ibm-ejb-jar-bnd.xml")).contains("destination-binding-name=\"jms/ClaimsIn\"");
    }

    @Test
    void aModuleThatIsMappedToAnotherServerIsNotBound() throws Exception {
        cell.write("applications/claims.ear/deployments/claims/deployment.xml", "<Deployment" + TestCell.XMI + """
                ><deployedObject><modules uri='claims-ejb.jar'><targetMappings target='B'/></modules></deployedObject>
                <deploymentTargets xmi:id='A' name='s1' nodeName='n1'/><deploymentTargets xmi:id='B' name='other'/>
                </Deployment>""");

        assertThat(cell.migrate()).contains("BSTP0501W", "is mapped to [other] only");
    }
}
