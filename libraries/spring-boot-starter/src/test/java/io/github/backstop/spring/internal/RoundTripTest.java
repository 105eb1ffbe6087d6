// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static io.github.backstop.spring.internal.Site.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.ra.server.Wire;
import jakarta.jms.ConnectionFactory;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.messaging.handler.annotation.SendTo;

/** Counts at a proxy what a backlog costs on a port and on Spring's container, from its 50th message to its 250th. */
class RoundTripTest {
    private static final int FIRST = 50;
    private static final int COUNTED = 200;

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
            return text.equals("reply") ? text : null;
        }
    }

    private static double cost(String profile, int sessions, String text) {
        try (Site site = Site.with("ORDERS"); Wire wire = new Wire(site.queueManager.port())) {
            // on a shared socket, the proxy would count overlapping round trips as one
            site.queueManager.mqsc("ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) SHARECNV(1)");
            site.send("ORDERS", Collections.nCopies(2 * FIRST + COUNTED, text).toArray(String[]::new));
            Counting.wire = wire;
            site.start(Site.factory(wire.port()), Map.of("sessions", String.valueOf(sessions), "backstop.profile",
                    profile, "backstop.enabled", String.valueOf(!profile.equals("spring"))), Counting.class);
            Counting listener = site.application.getBean(Counting.class);
            until(() -> listener.delivered.get() == 2 * FIRST + COUNTED);
            site.application.close();
            return listener.roundTrips.get() / (double) COUNTED;
        }
    }

    /** A get and a commit are the least that a transaction can cost, and Spring's container needs no more. */
    @ParameterizedTest
    @CsvSource({"1, nothing, 2", "3, reply, 3"})
    void aBacklogCostsAGetACommitAndOnePutForAReply(int sessions, String text, double calls) {
        double onSpring = cost("spring", sessions, text);
        for (String profile : List.of("none", "production")) {
            double onPort = cost(profile, sessions, text);
            System.out.printf("%d sessions, %s: profile %s %.2f, Spring %.2f%n", sessions, text, profile, onPort,
                    onSpring);
            assertThat(onPort).isLessThan(calls + 0.9).isLessThan(text.equals("reply") ? onSpring : 3);
        }
    }
}
