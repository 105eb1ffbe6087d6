// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application that uses the server's default connection factory gets no clean verdict. */
class DefaultFactoryTest {
    private static final String CLEAN = "NOTHING_FOUND NOTHING_FOUND NOTHING_FOUND";
    private static final String UNSETTLED = "FAILS_IF_CALLED FAILS_IF_CALLED FAILS_IF_CALLED";
    private static final String NAME = "java:comp/DefaultJMSConnectionFactory";

    @Stateless
    static class Plain { }

    @Stateless(name = "Sender")
    static class ByLookup {
        @Resource(name = "cf", lookup = NAME)
        ConnectionFactory factory;
    }

    @Stateless
    static class ByMappedName {
        @Resource(mappedName = NAME)
        ConnectionFactory factory;
    }

    @Stateless
    static class ByName {
        @Resource(name = NAME)
        ConnectionFactory factory;
    }

    static class OutsideABean {
        @Resource
        ConnectionFactory factory;
    }

    static class NamedContext {
        @Inject
        @JMSConnectionFactory(NAME)
        JMSContext context;
    }

    static class LazyContext {
        @Inject
        Instance<JMSContext> contexts;
    }

    static class Initialized {
        @Inject
        void initialize(Plain other, JMSContext context) { }
    }

    @Stateless
    static class ByPayarasName {
        @Resource(lookup = "jms/__defaultConnectionFactory")
        ConnectionFactory factory;
    }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private void assertUnsettled(String file, Object contents) throws IOException {
        assertThat(input.migrate(input.write("a.jar", zip(Plain.class, file, contents))))
                .contains(file + " uses the server's default", "pool-name=jms_defaultFactory_pool");
        assertThat(input.results()).isEqualTo(UNSETTLED);
        assertThat(input.written("payara.sh") + input.written("wildfly.cli") + input.written("liberty-server.xml"))
                .contains("jms_defaultFactory_pool").doesNotContain("__default", "default-bindings", "DefaultJMS");
    }

    @ParameterizedTest
    @ValueSource(classes = {ByLookup.class, ByMappedName.class, ByName.class, OutsideABean.class, NamedContext.class,
        LazyContext.class, Initialized.class})
    void inAnAnnotation(Class<?> type) throws Exception {
        assertUnsettled(TestInput.entry(type), TestInput.javax(type));
    }

    @Test
    void inCodeAConfigurationFileOrADescriptor() throws Exception {
        assertUnsettled("a/Any.class", TestInput.classWithStrings(NAME));
        assertUnsettled("a.properties", "factory=" + NAME.replace(":", "\\:"));
        assertUnsettled("META-INF/ejb-jar.xml", """
                <ejb-jar version='3.2'><enterprise-beans><session><ejb-name>Any</ejb-name><resource-ref>
                <res-ref-name>cf</res-ref-name><lookup-name>%s</lookup-name></resource-ref></session>
                </enterprise-beans></ejb-jar>""".formatted(NAME));
    }

    @Test
    void byPayarasNameWhichTheScriptLeavesAlone() throws Exception {
        input.migrate(input.write("a.jar", zip(ByPayarasName.class)));

        assertThat(input.runsOn()).containsExactly("WildFly", "Liberty");
        assertThat(input.written("payara.sh")).doesNotContain(" jms/__defaultConnectionFactory");
    }

    @Test
    void aBindingSettlesIt() throws Exception {
        input.migrate(input.write("a.jar", zip(ByLookup.class, "META-INF/ibm-ejb-jar-bnd.xml", "<ejb-jar-bnd><session "
                + "name='Sender'><resource-ref name='cf' binding-name='jms/cf'/></session></ejb-jar-bnd>")));
        assertThat(input.results()).isEqualTo(CLEAN);
    }

    @Test
    void libertysDefaultIsTheFactoryThatTheOthersNeed() throws Exception {
        assertThat(input.migrate(input.write("server.xml", """
                <server><featureManager><feature>mdb-4.0</feature></featureManager>
                <jmsConnectionFactory id='DefaultJMSConnectionFactory' jndiName='jms/cf'><properties.wmqJms/>
                </jmsConnectionFactory></server>"""), "--ear", input.write("a.jar", zip(ByLookup.class))))
                .contains("pool-name=jms_cf_pool", "value=java:/jms/cf)");
        assertThat(input.runsOn()).containsExactly("Liberty");
    }

    @Test
    void onlyALibraryCountsAsAFramework() throws Exception {
        byte[] user = TestInput.javax(NamedContext.class);

        input.migrate(input.write("a.war", zip("WEB-INF/classes/org/jboss/A.class", user)));
        assertThat(input.results()).isEqualTo(UNSETTLED);
        input.migrate(input.write("a.ear", zip("a.jar", zip("org/jboss/A.class", user,
                "org/jboss/B.class", TestInput.javax(Plain.class)))));
        assertThat(input.written("report.txt")).contains("A.class uses the server's default");
        input.migrate(input.write("a.ear", zip("a.jar", zip(Plain.class), "b.jar", zip("org/jboss/A.class", user))));
        assertThat(input.results()).isEqualTo(CLEAN);
    }
}
