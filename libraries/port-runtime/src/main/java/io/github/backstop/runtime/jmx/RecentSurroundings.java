// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.jmx;

import io.github.backstop.common.DaemonThreads;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.explain.SituationProperties;
import io.github.backstop.port.verdict.RequeueRule;
import io.github.backstop.runtime.ListenerPort;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * What the queue manager last said of a port's queues. A page asks every few seconds and must not hang with the
 * network, so at most one inquiry runs, on a thread of its own. Thread safe.
 */
final class RecentSurroundings {

    private record Question(Map<String, String> settings, Optional<RequeueRule> lastSeen) { }

    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final ListenerPort port;

    // guarded by this
    private CompletableFuture<Map<String, String>> inquiry = CompletableFuture.completedFuture(Map.of());
    private CompletableFuture<Map<String, String>> answer = inquiry;
    private Question askedFor;
    private long askedNanos;

    RecentSurroundings(ListenerPort port) {
        this.port = port;
    }

    /** Empty until the first inquiry has ended. While one is overdue, BOTHRESH is left out as unknown. */
    Map<String, String> get(PortSettings settings, Duration maxAge) {
        return latest(settings, maxAge).join();
    }

    private synchronized CompletableFuture<Map<String, String>> latest(PortSettings settings, Duration maxAge) {
        Question question = new Question(settings.asMap(), port.outages().mode().queue());
        if (!inquiry.isDone()) {
            return answer;
        } else if (question.equals(askedFor)
                && Duration.ofNanos(System.nanoTime() - askedNanos).compareTo(maxAge) < 0) {
            return inquiry;
        }
        Map<String, String> earlier = new HashMap<>(inquiry.join());
        earlier.remove(SituationProperties.BOTHRESH.name());
        askedFor = question;
        askedNanos = System.nanoTime();
        inquiry = CompletableFuture.supplyAsync(() -> port.surroundings(settings),
                task -> DaemonThreads.detached("backstop-forecast-" + port.identity().name(), task).start())
                .exceptionally(failed -> earlier);
        answer = inquiry.copy().completeOnTimeout(earlier, PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        return answer;
    }
}
