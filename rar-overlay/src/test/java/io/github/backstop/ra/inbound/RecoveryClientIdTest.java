// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import io.github.backstop.ra.server.TestNaming;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import java.util.List;
import javax.security.auth.Subject;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server's recovery connects through every pool, also through the one that gives a subscriber its client id. */
@Tag("client")
class RecoveryClientIdTest {

    private final TestNaming naming = TestNaming.open();
    private final Site site = new Site("DEFINE QLOCAL(Q1)");
    private final Service service = new Service();
    private final BackstopManagedConnectionFactory pool = new BackstopManagedConnectionFactory();

    @AfterEach
    void close() throws Exception {
        site.close();
        naming.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSubscriberAndRecoveryAreConnectedAtOnce(boolean recoveryIsFirst) throws Exception {
        pool.setResourceAdapter(site.adapter());
        pool.setClientId("recovered");
        naming.bind("jms/shop", pool.createConnectionFactory());

        if (!recoveryIsFirst) {
            subscribe();
        }
        ManagedConnection recovery = pool.createManagedConnection(new Subject(), null);
        try {
            if (recoveryIsFirst) {
                subscribe();
            }
            assertThat(recovery.getXAResource().recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN))
                    .isNullOrEmpty();

            site.publish("news", "one");
            await().until(() -> service.processed, List.of("one")::equals);
        } finally {
            recovery.destroy();
        }
    }

    private void subscribe() throws ResourceException {
        site.subscribe("news", service.bean("bean"), "news",
                Site.durable("", "all", spec -> spec.setConnectionFactoryLookup("jms/shop")));
    }
}
