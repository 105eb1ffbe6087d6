// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.ra.config.GeneratedPort;
import io.github.backstop.ra.server.Ports;
import jakarta.jms.ConnectionFactory;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContextException;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;

@Tag("spring")
class StarterVerdictsTest {

    static class Application {
        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory(ConnectionFactory connections,
                Environment environment) {
            GeneratedPort port = new GeneratedPort(
                    GeneratedPort.Source.valueOf(environment.getProperty("source")), false, Map.of());
            return Site.containers(connections, factory -> {
                factory.setPubSubDomain(port.isTopic());
                factory.setSubscriptionDurable(port.isDurable());
                factory.setSubscriptionShared(port.isShared());
                factory.setClientId(port.activation().get("clientId"));
            });
        }

        @JmsListener(id = "in", destination = "IN", subscription = "news")
        public void receive(String text) { }
    }

    /** The starter's subscribers receive as with nonASFTimeout, and its ports on queues choose their consumer. */
    @Test
    void theStarterAgreesWithTheAdapter() {
        try (Site site = Site.with("IN")) {
            assertThat(GeneratedPort.all()
                    .filter(port -> port.source() != GeneratedPort.Source.WRAPPED && port.nonAsf() == port.isTopic())
                    .limit(200)).allSatisfy(port ->
                    assertThat(withoutReason(GeneratedPort.verdict(() -> settings(site, port))))
                            .isEqualTo(withoutReason(port.adaptersVerdict())));
        }
    }

    private static String withoutReason(String verdict) {
        return verdict.split(";", 2)[0];
    }

    /** The port stays stopped, so that it knows no more of its queue than the adapter's validation does. */
    private static Map<String, String> settings(Site site, GeneratedPort port) {
        Map<String, String> properties = new HashMap<>(Map.of("source", port.source().name(),
                "backstop.initial-state", "STOPPED"));
        port.settings().forEach((name, value) -> properties.put("backstop.ports.in." + name, value));
        try {
            site.start(properties, Application.class);
            await().until(() -> !Ports.port("in").isStarting());
            return Ports.port("in").getSettings();
        } catch (ApplicationContextException e) {
            // The starter's message has Spring's spelling.
            throw e.getCause() instanceof InvalidPropertyException refusal
                    ? InvalidPropertyException.because(refusal.property(), refusal.value(), refusal.allowed()) : e;
        } finally {
            site.application.close();
        }
    }
}
