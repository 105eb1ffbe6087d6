// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.Ports;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.support.converter.MessageConverter;

/** A listener with the production profile and one session, which keeps the order. */
class OrderedListenerTest {

    private static final String GOOD = "{\"customer\":\"Ann\",\"quantity\":2}";

    private final Site site = Site.with("ORDERS");

    record Order(String customer, int quantity) { }

    static class Converting {
        final List<Order> orders = new CopyOnWriteArrayList<>();

        /** Boot 4 has Jackson 3, for which Spring has another converter. */
        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory(ConnectionFactory connections)
                throws ClassNotFoundException {
            boolean boot4 = System.getProperty("boot.version", "").startsWith("4");
            BeanWrapper converter = new BeanWrapperImpl(Class.forName(MessageConverter.class.getPackageName()
                    + (boot4 ? ".JacksonJsonMessageConverter" : ".MappingJackson2MessageConverter")));
            converter.setPropertyValue("typeIdPropertyName", "type");
            return Site.containers(connections,
                    factory -> factory.setMessageConverter((MessageConverter) converter.getWrappedInstance()));
        }

        @JmsListener(id = "orders", destination = "ORDERS")
        public void receive(Order order) {
            orders.add(order);
        }
    }

    @BeforeEach
    void removeThreshold() {
        site.queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(0)");
    }

    @AfterEach
    void close() {
        site.close();
    }

    private void sendOrders(String... bodies) {
        try (JMSContext context = site.client()) {
            for (String body : bodies) {
                context.createProducer().setProperty("type", Order.class.getName())
                        .send(context.createQueue("ORDERS"), body);
            }
        }
    }

    @Test
    void jsonThatIsCutOffLeavesAtItsThirdFailureAndABadValueStays() throws JMSException {
        String cutOff = GOOD.substring(0, 15);
        sendOrders(cutOff, GOOD, GOOD.replace("2", "\"2,5\""), GOOD);

        site.start(Map.of("backstop.profile", "production", "backstop.redelivery-delay", "10"), Converting.class);

        await().until(() -> Ports.port("orders").getRolledBack() >= 3 + 5);
        assertThat(site.application.getBean(Converting.class).orders).containsExactly(new Order("Ann", 2));
        try (JMSContext context = site.client()) {
            assertThat(Site.browse(context, "ORDERS.BOQ")).containsExactly(cutOff);
        }
        assertThat(site.log.lines()).filteredOn(line -> line.contains("was moved")).singleElement().asString()
                .contains("as its body is not well-formed");
        assertThat(site.logged("BSTP1720I")).hasSize(2).first().asString().contains("at its third failure");
    }

    @Test
    @Tag("spring")
    void theWaitGoesOnAfterARestartOfTheApplication() {
        Map<String, String> properties = Map.of("backstop.profile", "production", "backstop.retry-for", "3600",
                "backstop.state-directory", Site.stateDirectory());
        site.send("ORDERS", "poison", "1");
        site.start(properties, Simple.class);
        await().until(() -> Ports.port("orders").getRolledBack() >= 3);
        site.application.close();

        site.start(properties, Simple.class);

        var waiting = await().until(() -> Ports.port("orders").getWaitingMessages(), list -> !list.isEmpty()).get(0);
        assertThat(Duration.between(Instant.parse(waiting.getSince()), Instant.parse(waiting.getMovesAt())))
                .as("less the delays of one and two seconds").isLessThan(Duration.ofSeconds(3598));
    }
}
