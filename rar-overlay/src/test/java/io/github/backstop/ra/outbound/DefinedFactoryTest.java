// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.ra.BackstopResourceAdapter;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.resource.ResourceException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** WildFly gives a factory that an application defines an adapter of its own, which has no properties. */
class DefinedFactoryTest extends OutboundFixture {
    private static final String OF_WILDFLY = "jboss.server.data.dir";
    private static final String OF_PAYARA = "com.sun.aas.instanceRoot";

    private final String payaraOfTheBuild = System.getProperty(OF_PAYARA);
    private final BackstopManagedConnectionFactory defined = new BackstopManagedConnectionFactory();

    @BeforeEach
    void runOnWildFly(@TempDir Path data) {
        System.clearProperty(OF_PAYARA);
        System.setProperty(OF_WILDFLY, data.toString());
        defined.setResourceAdapter(new BackstopResourceAdapter());
        defined.setPort(String.valueOf(wire.port()));
    }

    @AfterEach
    void leaveWildFly() {
        System.clearProperty(OF_WILDFLY);
        if (payaraOfTheBuild != null) {
            System.setProperty(OF_PAYARA, payaraOfTheBuild);
        }
    }

    private void assertSends() throws ResourceException {
        try (JMSContext context = ((ConnectionFactory) defined.createConnectionFactory()).createContext()) {
            context.createProducer().send(context.createQueue("OUT"), "sent");
        }
        assertThat(drain()).containsExactly("sent");
    }

    @Test
    void withoutAnAddressItConnectsNowhere() {
        assertThatThrownBy(this::assertSends).hasMessageContainingAll("inherits nothing", "hostName");
        assertThat(wire.connections()).isZero();
    }

    @Test
    void itMayNameThisHost() throws ResourceException {
        defined.setHostName("localhost");
        assertSends();
    }

    @Test
    void aFactoryOfAConfiguredAdapterNeedsNoAddress() throws ResourceException {
        defined.setResourceAdapter(container.adapter);
        assertSends();
    }

    @Test
    void onAnotherServerTheDefaultHostIsTheAdapters() throws ResourceException {
        leaveWildFly();
        assertSends();
    }
}
