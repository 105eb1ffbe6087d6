// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.QuietPortLog;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What failing messages cost the healthy ones, with the production profile and with plain BOTHRESH(3). Each server
 * adds its share of the traffic. {@code -Dflow.full=true} prints the figures, and runs the two busy workloads in full;
 * otherwise they have fewer messages, which take longer. {@code -Dflow.seed=N} gives other arrivals.
 */
@ExtendWith(QuietPortLog.class)
class FlowTest {

    private static final boolean FULL = Boolean.getBoolean("flow.full");
    private static final int TWO_HOURS = 7200;
    private static final int RETRY_FOR = 900;

    private record Workload(int servers, int sessions, double perSecond, double failingShare, int failureMillis) {

        Traffic withProfile() {
            return traffic(0, "profile=production keepOrder=false");
        }

        Traffic withThreshold() {
            return traffic(3, "maximumRetries=-1");
        }

        Traffic traffic(int threshold, String settings) {
            long slower = FULL ? 1 : (long) Math.ceil(perSecond / 3);
            Traffic traffic = new Traffic(servers, 1, threshold, settings + " maximumSessions=" + sessions);
            traffic.perSecond = servers * perSecond / slower;
            traffic.failingShare = failingShare;
            traffic.work = traffic.work.multipliedBy(slower);
            traffic.failureTakes = Duration.ofMillis(failureMillis * slower);
            return traffic;
        }

        Traffic run(Traffic traffic, int faultSeconds) {
            traffic.runFor(faultSeconds);
            traffic.fault = false;
            traffic.failingShare = 0;
            traffic.runFor(TWO_HOURS - faultSeconds);
            if (FULL) {
                System.out.println(this + ", " + traffic.ports().get(0).snapshot().settings().retryFor() + ": "
                        + traffic);
            }
            return traffic;
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 0.01, 120", "5, 0.05, 30"})
    @Tag("slow")
    void timeoutsDoNotHoldUpOneServer(int sessions, double share, int wait) {
        healthyMessagesFlowAndPoisonIsMoved(1, sessions, share, 30_000, wait, 4);
    }

    @ParameterizedTest
    @Tag("adapter")
    @CsvSource({"1, 1, 0.01, 50, 1, 1.2", "3, 1, 0.01, 50, 1, 1.2", "3, 1, 0.01, 30000, 120, 4",
        "3, 5, 0.05, 30000, 30, 4"})
    void healthyMessagesFlowAndPoisonIsMoved(int servers, int sessions, double share, int failureMillis, int wait,
            double timesRetryFor) {
        Workload load = new Workload(servers, sessions, 1, share, failureMillis);
        Traffic plain = load.run(load.withThreshold(), TWO_HOURS);
        Traffic profile = load.run(load.withProfile(), TWO_HOURS);

        assertThat(profile.healthyWait()).isLessThan(wait).isLessThan(plain.healthyWait() + 1);
        assertThat(profile.longestRetried()).isBetween(1.0 * RETRY_FOR, timesRetryFor * RETRY_FOR);
    }

    @ParameterizedTest
    @Tag("adapter")
    @CsvSource({"1, 1, 0.1, 30000, 30, 6600", "3, 1, 0.1, 30000, 30, 6600",
        "1, 20, 0.3, 50, 1, 90", "3, 20, 0.3, 50, 1, 90"})
    void aPartialOutageOfTenMinutesMovesNothing(int servers, int perSecond, double share, int failureMillis, int wait,
            int secondsAfter) {
        Workload load = new Workload(servers, 5, perSecond, share, failureMillis);
        Traffic plain = load.run(load.withThreshold(), 600);
        Traffic profile = load.run(load.withProfile(), 600);

        assertThat(plain.moved()).isPositive();
        assertThat(profile.healthyWait()).isLessThan(wait);
        Instant limit = profile.time.instant().minusSeconds(TWO_HOURS - 600 - secondsAfter);
        assertThat(profile.failing().filter(one -> one.processed == null || one.processed.isAfter(limit)).count())
                .isZero();
    }

    @ParameterizedTest
    @Tag("adapter")
    @ValueSource(ints = {1, 3})
    void anOverloadedPortKeepsItsRateAndStillMovesPoison(int servers) {
        Workload load = new Workload(servers, 5, 110, 0.01, 50);
        Traffic plain = load.run(load.withThreshold(), TWO_HOURS);
        Traffic profile = load.run(load.withProfile(), TWO_HOURS);

        assertThat(1.0 * profile.healthyProcessed() / plain.healthyProcessed()).isGreaterThanOrEqualTo(0.85);
        assertThat(profile.longestRetried()).isBetween(1.0 * RETRY_FOR, 2.0 * RETRY_FOR);
    }

    /** The manual promises this share, so the test does not take it from the code. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void retriesGetUpToAFifthOfAnOverloadedPortsTime(int sessions) {
        int seconds = 600;
        Traffic traffic = new Traffic(1, 1, 0, "profile=production keepOrder=false maximumSessions=" + sessions);
        traffic.work = Duration.ofSeconds(1);
        traffic.perSecond = 1.5 * sessions;
        traffic.failingShare = 0.1;
        traffic.failureTakes = Duration.ofSeconds(3);

        traffic.runFor(seconds);

        assertThat(1.0 * traffic.redeliveries * traffic.failureTakes.toSeconds() / seconds / sessions)
                .isBetween(0.1, 0.2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void requestsExpireBehindABadMessageOnlyWhereTheOrderIsKept(boolean keepOrder) {
        Traffic traffic = new Traffic(1, 2, 0, "profile=production keepOrder=" + keepOrder);
        traffic.lifetime = Duration.ofSeconds(30);
        traffic.send(false);

        traffic.runFor(200);

        assertThat(traffic.healthy().anyMatch(message -> message.expired)).isEqualTo(keepOrder);
    }
}
