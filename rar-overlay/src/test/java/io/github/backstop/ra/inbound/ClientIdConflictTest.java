// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestNaming;
import jakarta.resource.spi.InvalidPropertyException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("client")
class ClientIdConflictTest {
    private final TestNaming naming = TestNaming.open();
    private final Site site = new Site("DEFINE QLOCAL(Q1)");
    private final List<String> received = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() throws Exception {
        try (naming) {
            site.close();
        }
    }

    private void bindFactory(String clientId) throws Exception {
        BackstopManagedConnectionFactory factory = new BackstopManagedConnectionFactory();
        factory.setClientId(clientId);
        naming.bind("jms/shop", factory.createConnectionFactory());
    }

    private void subscribe(String clientId) throws Exception {
        TestBean bean = TestBean.transacted("bean", (message, any) -> received.add(message.getBody(String.class)));
        site.subscribe("audit", bean, "prices", spec -> {
            spec.setClientID(clientId);
            spec.setConnectionFactoryLookup("jms/shop");
            spec.setSubscriptionDurability("Durable");
            spec.setSubscriptionName("audit");
        });
        Ports.awaitState("audit", "STARTED");
    }

    @Test
    void aConflictIsRefusedAndItsCureKeepsTheWaitingPublications() throws Exception {
        bindFactory("shop");
        subscribe("shop");
        site.deactivateAll();
        site.publish("prices", "waiting");

        assertThatThrownBy(() -> subscribe("audit")).isInstanceOf(InvalidPropertyException.class)
                .hasMessageContainingAll("audit", "factory has clientId=shop", "Remove clientId from the bean");
        subscribe("");

        await().untilAsserted(() -> assertThat(received).containsExactly("waiting"));
    }

    @ParameterizedTest
    @CsvSource({"audit, '', ''", "common, shop, common"})
    void aFactoryWithoutAnIdOrACopyOfTheAdaptersIsNoConflict(String ofBean, String ofFactory, String ofAdapter)
            throws Exception {
        site.adapter().setClientId(ofAdapter);
        bindFactory(ofFactory);
        subscribe(ofBean);
        site.publish("prices", "news");

        await().untilAsserted(() -> assertThat(received).containsExactly("news"));
    }
}
