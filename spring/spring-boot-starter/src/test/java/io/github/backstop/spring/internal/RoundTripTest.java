// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.Wire;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.jms.connection.CachingConnectionFactory;
import org.springframework.messaging.handler.annotation.SendTo;

/** Counts at a proxy what a message costs on a port and on Spring's container, from the 20th to the 80th. */
@Tag("spring")
class RoundTripTest {
    private static final int FIRST = 20;
    private static final int COUNTED = 60;

    static class Counting {
        static volatile Wire wire;
        final AtomicInteger delivered = new AtomicInteger();
        final AtomicLong roundTrips = new AtomicLong();

        @Bean
        DefaultJmsListenerContainerFactory jmsListenerContainerFactory(ConnectionFactory connections) {
            return Site.containers(connections, factory -> { });
        }

        @JmsListener(destination = "ORDERS", concurrency = "${sessions}-${sessions}")
        @SendTo("ORDERS.OUT")
        public String confirm(String text) {
            int number = delivered.incrementAndGet();
            if (number == FIRST || number == FIRST + COUNTED) {
                roundTrips.addAndGet(number == FIRST ? -wire.roundTrips() : wire.roundTrips());
            }
            return text.startsWith("reply") ? text : null;
        }
    }

    private static double cost(String profile, int sessions, boolean backlog, String text) {
        try (Site site = Site.with("ORDERS"); Wire wire = new Wire(site.queueManager.port());
                JMSContext sender = site.client()) {
            // on a shared socket, the proxy would count overlapping round trips as one
            site.queueManager.mqsc("ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) SHARECNV(1)");
            int all = 2 * FIRST + COUNTED;
            JMSProducer requests = sender.createProducer()
                    .setJMSReplyTo(text.equals("reply to sender") ? sender.createQueue("ORDERS.OUT") : null);
            for (int sent = 0; backlog && sent < all; sent++) {
                requests.send(sender.createQueue("ORDERS"), text);
            }
            Counting.wire = wire;
            ConnectionFactory plain = Site.factory(wire.port());
            site.start(profile.equals("spring, caching") ? new CachingConnectionFactory(plain) : plain,
                    Map.of("sessions", String.valueOf(sessions), "backstop.profile", profile,
                            "backstop.enabled", String.valueOf(!profile.startsWith("spring"))), Counting.class);
            for (int sent = 0; !backlog && sent < all; sent++) {
                requests.send(sender.createQueue("ORDERS"), text);
                await().pollInterval(Duration.ofMillis(1)).until(() -> site.depth("ORDERS") == 0);
            }
            Counting listener = site.application.getBean(Counting.class);
            await().until(() -> listener.delivered.get() == all);
            site.application.close();
            double cost = listener.roundTrips.get() / (double) COUNTED;
            System.out.printf("%s, %d sessions, backlog=%s, %s: %.2f%n", profile, sessions, backlog, text, cost);
            return cost;
        }
    }

    /** A get and a commit are the least that a transaction can cost, and Spring's container needs no more. */
    @ParameterizedTest
    @CsvSource({"1, true, nothing, 2", "3, true, reply, 3", "1, false, nothing, 2", "1, false, reply, 3"})
    void aMessageCostsAGetACommitAndOnePutForAReply(int sessions, boolean backlog, String text, double calls) {
        double onSpring = cost("spring", sessions, backlog, text);
        for (String profile : backlog ? List.of("none", "production") : List.of("none")) {
            assertThat(cost(profile, sessions, backlog, text)).isLessThan(calls + 0.9)
                    .isLessThan(text.equals("reply") ? onSpring : 3);
        }
    }

    @Tag("spring")
    @ParameterizedTest
    @CsvSource({"nothing, 2", "reply, 3", "reply to sender, 3"})
    void aCachingFactoryCostsTheSame(String text, double calls) {
        for (String profile : List.of("spring, caching", "none", "production")) {
            assertThat(cost(profile, 1, true, text)).as(profile).isBetween(calls - 0.1, calls + 0.9);
        }
    }
}
