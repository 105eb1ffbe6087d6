// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static io.github.backstop.migration.TestInput.zip;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.annotation.Resource;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Payara refuses an EAR whose application client has a reference that leads nowhere. The EAR here has jms/out. */
class ClientModulesTest {
    private static final String DESCRIPTOR = "META-INF/application-client.xml";
    private static final String MODULE = "<module><java>client.jar</java></module>";
    private static final String UNBOUND = client("message-destination-ref", "message-destination-ref-name", "orders",
            "message-destination-type", "javax.jms.Queue");

    static class Injected {
        @Resource(name = "orders")
        static Queue queue;

        Queue queue() {
            return queue;
        }
    }

    @TempDir
    private Path directory;
    private TestInput input;

    @BeforeEach
    void prepare() {
        input = new TestInput(directory);
    }

    private String migrate(String module, Object... client) throws IOException {
        return input.migrateOnce(input.write("a.ear", zip("client.jar", zip(client), "beans.jar",
                zip(SendersTest.WithQueue.class), "META-INF/application.xml",
                "<application version='6'><module><ejb>beans.jar</ejb></module>" + module + "</application>")));
    }

    private static String client(String kind, String nameElement, String name, String element, String value) {
        return "<client><%1$s><%2$s>%3$s</%2$s><%4$s>%5$s</%4$s></%1$s></client>"
                .formatted(kind, nameElement, name, element, value);
    }

    @ParameterizedTest
    @CsvSource({
        "message-destination-ref, orders, message-destination-type, javax.jms.Queue, CANNOT_START",
        "message-destination-ref, jms/out, message-destination-type, javax.jms.Queue, CANNOT_START",
        "message-destination-ref, orders, lookup-name, jms/out, NOTHING_FOUND",
        "message-destination-ref, orders, mapped-name, jms/out, NOTHING_FOUND",
        "message-destination-ref, jms/out, lookup-name, jms/other, CANNOT_START",
        "resource-env-ref, orders, resource-env-ref-type, javax.jms.Queue, NOTHING_FOUND",
        "resource-env-ref, orders, lookup-name, jms/other, CANNOT_START",
        "resource-ref, cf, res-type, javax.jms.QueueConnectionFactory, NOTHING_FOUND",
        "resource-ref, cf, lookup-name, jms/other, CANNOT_START",
        "resource-ref, cf, mapped-name, '', NOTHING_FOUND",
        "resource-ref, cf, mapped-name, cf, NOTHING_FOUND"})
    void onlyPayaraChecksAReference(String kind, String name, String element, String value, String onPayara)
            throws IOException {
        String nameElement = kind.equals("resource-ref") ? "res-ref-name" : kind + "-name";

        assertThat(migrate(MODULE, DESCRIPTOR, client(kind, nameElement, name, element, value)))
                .containsPattern("BSTP2411I .*application client client.jar");
        assertThat(input.results()).isEqualTo(onPayara + " NOTHING_FOUND NOTHING_FOUND");
    }

    @Test
    void eachRemedyClearsTheVerdict() throws IOException {
        assertThat(migrate(MODULE, DESCRIPTOR, UNBOUND))
                .containsPattern("client.jar, .*\\[orders].*Remove .*glassfish-application-client.xml");

        assertThat(migrate("", DESCRIPTOR, UNBOUND)).doesNotContain("client.jar");

        migrate(MODULE, DESCRIPTOR, UNBOUND, "META-INF/glassfish-application-client.xml",
                client("message-destination-ref", "message-destination-ref-name", "orders", "jndi-name", "jms/out"));
        assertThat(input.runsOn()).contains("Payara");
    }

    @Test
    void anEmptyElementHidesNoTarget() throws IOException {
        migrate(MODULE, DESCRIPTOR, """
                <client><message-destination-ref><message-destination-ref-name>orders</message-destination-ref-name>
                  <message-destination-link/><mapped-name>jms/out</mapped-name><lookup-name/>
                </message-destination-ref></client>""");

        assertThat(input.runsOn()).contains("Payara");
    }

    @Test
    void withoutApplicationXmlADescriptorOrAMainClassMakesAClient() throws IOException {
        byte[] annotated = zip(Injected.class,
                "META-INF/MANIFEST.MF", "Main-Class: " + Injected.class.getName() + "\n");

        assertThat(input.migrateOnce(input.write("a.ear", zip("one.jar", zip(DESCRIPTOR, UNBOUND), "two.jar", annotated,
                "lib/three.jar", annotated)))).contains("client one.jar, whose", "client two.jar, whose")
                .doesNotContain("client lib/");
    }

    @Test
    void aClientsOwnLookupsDoNotRunOnTheServer() throws IOException {
        migrate(MODULE, "Main.class", TestInput.classWithStrings("javax/jms/ConnectionFactory", "lookup"));

        assertThat(input.runsOn()).containsExactly("Payara", "WildFly", "Liberty");
    }

    @Test
    void aClientsCodeNeitherHidesNorMakesASenderWithoutAFactory() throws IOException {
        byte[] client = zip(DESCRIPTOR, "<client/>", SendersTest.WithOwnFactory.class);
        input.migrateOnce(input.write("a.ear", zip("client.jar", client,
                "beans.jar", zip(SendersTest.Sender.class, SendersTest.Locator.class))));
        assertThat(input.results()).isEqualTo("FAILS_IF_CALLED FAILS_IF_CALLED FAILS_IF_CALLED");

        client = zip(DESCRIPTOR, "<client/>", SendersTest.Locator.class);
        input.migrateOnce(input.write("a.ear", zip("client.jar", client,
                "beans.jar", zip(SendersTest.Order.class, SendersTest.Library.class))));
        assertThat(input.results()).isEqualTo("NOTHING_FOUND NOTHING_FOUND NOTHING_FOUND");
    }

    @Test
    void noServerInjectsTheMainClass() throws IOException {
        migrate(MODULE, Injected.class, "META-INF/MANIFEST.MF", "Main-Class: " + Injected.class.getName() + "\n");

        assertThat(input.results()).isEqualTo("CANNOT_START NOTHING_FOUND NOTHING_FOUND");
    }

    @Test
    void aDamagedDescriptorIsNamed() throws IOException {
        assertThat(migrate(MODULE, DESCRIPTOR, "<client>")).contains("application-client.xml cannot be read");
    }
}
