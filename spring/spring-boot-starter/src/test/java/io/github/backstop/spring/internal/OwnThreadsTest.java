// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.jms.ConnectionFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** With the profile, a session takes a thread only while it has messages. */
class OwnThreadsTest {

    record Listener(String queue, Set<Thread> threads) {
        public void receive(String text) {
            threads.add(Thread.currentThread());
        }

        boolean isIdle() {
            return threads.stream().allMatch(thread -> List.of(thread.getStackTrace()).toString().contains("getTask"));
        }
    }

    @Test
    void listenersThatTakeTurnsReuseTheirOwnThreadsWhichEndWithTheApplication() {
        Listener orders = new Listener("ORDERS", ConcurrentHashMap.newKeySet());
        Listener audit = new Listener("AUDIT", ConcurrentHashMap.newKeySet());
        try (Site site = Site.with("ORDERS", "AUDIT")) {
            site.start(Map.of("backstop.profile", "production", "backstop.keep-order", "false"), Object.class);
            for (Listener listener : List.of(orders, audit)) {
                site.queueManager.mqsc("ALTER QLOCAL(" + listener.queue() + ") BOTHRESH(0)");
                site.listen(listener.queue(), listener,
                        Site.containers(site.application.getBean(ConnectionFactory.class), factory -> { }));
            }
            for (int turn = 0; turn < 8; turn++) {
                Listener listener = turn % 2 == 0 ? orders : audit;
                site.send(listener.queue(), "any");
                await().until(() -> site.queue(listener.queue()).isSettledAt(0) && listener.isIdle());
            }
        }

        assertThat(orders.threads()).hasSizeBetween(1, 2).doesNotContainAnyElementsOf(audit.threads());
        // After a minute, idle threads would end by themselves.
        await().atMost(Duration.ofSeconds(45)).until(() -> orders.threads().stream().noneMatch(Thread::isAlive));
    }
}
