// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.Traffic.Sent;
import io.github.backstop.runtime.support.QueueModel;
import io.github.backstop.runtime.support.QuietPortLog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The longest waits of good messages beside batches, mixed causes and restarts. Each server has five sessions and one
 * message a second, and a browse takes a millisecond. {@code -Dflow.full=true} prints the figures.
 */
@Tag("adapter")
@ExtendWith(QuietPortLog.class)
class StarvationTest {

    private Traffic traffic;

    private void start(int servers, double poison) {
        traffic = new Traffic(servers, 1, 0, "profile=production keepOrder=false maximumSessions=5");
        traffic.perSecond = servers;
        traffic.mix.put(Fault.POISON, poison);
        traffic.runFor(poison > 0 ? 1500 : 10);
    }

    private double longestWait(Stream<Sent> messages) {
        return messages.mapToDouble(sent -> traffic.seconds(sent.at, sent.firstDelivery)).max().orElseThrow();
    }

    private double longestUntilDone(List<Sent> messages) {
        return messages.stream().mapToDouble(sent -> traffic.seconds(sent.at, sent.processed)).max().orElseThrow();
    }

    private void assertAtMost(double limit, String what, double figure) {
        if (Boolean.getBoolean("flow.full")) {
            System.out.printf(Locale.ROOT, "%s, %d servers: %.1f%n", what, traffic.servers.size(), figure);
        }
        assertThat(figure).as(what).isLessThanOrEqualTo(limit);
    }

    @ParameterizedTest
    @CsvSource({"1, 2000, 60", "3, 2000, 60", "1, 20000, 400", "3, 20000, 400"})
    void goodMessagesPassABadBatch(int servers, int batch, int seconds) {
        start(servers, 0);
        traffic.send(Fault.BAD, batch);

        traffic.runFor(seconds + 30);

        assertAtMost(seconds, "wait behind " + batch, longestWait(traffic.healthy()));
    }

    @ParameterizedTest
    @CsvSource({"1, 0.9", "3, 0.9", "1, 0.99", "3, 0.99"})
    void healthyMessagesAreFoundWhileMostFail(int servers, double share) {
        start(servers, 0);
        traffic.failingShare = share;

        traffic.runFor(2700);

        assertAtMost(60, "wait while " + share + " fail", longestWait(traffic.healthy()));
    }

    @ParameterizedTest
    @CsvSource({"1, 2000", "3, 2000", "1, 20000", "3, 20000"})
    void aHigherPriorityPassesABadBatch(int servers, int batch) {
        start(servers, 0);
        traffic.quiet();
        traffic.send(Fault.BAD, batch);
        traffic.runFor(30);
        traffic.urgentShare = 1;

        assertDoneWithin(60, "ahead of " + batch, traffic.send(Fault.NONE, 1));
    }

    @ParameterizedTest
    @CsvSource({"1, 250", "3, 250", "1, 377", "3, 377", "1, 500", "3, 500"})
    void aGoodMessageIsFoundAmidABadBatch(int servers, int ahead) {
        start(servers, 0);
        traffic.quiet();
        traffic.send(Fault.BAD, ahead);
        List<Sent> good = traffic.send(Fault.NONE, 1);
        traffic.send(Fault.BAD, 800 - ahead);

        assertDoneWithin(120, "behind " + ahead + " of 800", good);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aGoodMessagePassesABadBatchWithItsId(int servers) {
        start(servers, 0);
        traffic.sharedIds = 1;
        traffic.perSecond = 0.2;
        traffic.send(Fault.BAD, 600);
        traffic.runFor(30);

        assertDoneWithin(120, "behind 600 with its id", traffic.send(Fault.NONE, 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void messagesOfAnotherSelectorDoNotHideGoodOnes(int servers) {
        start(servers, 0);
        traffic.quiet();
        traffic.send(Fault.BAD, 1000);
        traffic.foreign = 40;

        assertDoneWithin(400, "among those of another selector", traffic.send(Fault.NONE, 18));
    }

    private void assertDoneWithin(int seconds, String where, List<Sent> good) {
        traffic.runFor(seconds + 1);
        assertAtMost(seconds, "done " + where, longestUntilDone(good));
    }

    @ParameterizedTest
    @CsvSource({"1, true, 5", "3, true, 5", "1, false, 110", "3, false, 110"})
    void aSettledOutageCostsLittleAndMovesNothing(int servers, boolean known, int perMinute) {
        start(servers, 0);
        QueueModel queue = traffic.queues.get(0);
        traffic.outage = new Fault(Fault.ALWAYS, Fault.QUICK, known ? Fault.REFUSED : Fault.UNKNOWN, true);
        traffic.send(Fault.NONE, 20_000);
        traffic.runFor(600);
        long deliveries = traffic.deliveries;
        long repeats = traffic.redeliveries;
        int browsed = queue.browsed();

        traffic.runFor(20 * 60);

        assertAtMost(5, "repeats a minute", (traffic.redeliveries - repeats) / 20.0 / servers);
        assertAtMost(perMinute, "deliveries a minute", (traffic.deliveries - deliveries) / 20.0 / servers);
        assertAtMost(400, "browsed ids a minute", (queue.browsed() - browsed) / 20.0 / servers);
        assertThat(traffic.moved()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void passingFailuresDoNotGiveAllSessionsToPoison(int servers) {
        start(servers, 0.01);
        traffic.mix.put(Fault.LOCK, 0.01);

        traffic.runFor(5700);

        long late = traffic.healthy().filter(sent -> traffic.seconds(sent.at, sent.firstDelivery) > 5).count();
        assertAtMost(1, "percent that wait over 5 s", 100.0 * late / traffic.healthy().count());
    }

    @ParameterizedTest
    @CsvSource({"1, 1, 120", "3, 1, 120", "1, 2, 360", "3, 2, 360"})
    void aGoodMessageThatTimesOutGoesAheadOfPoison(int servers, int timeouts, int seconds) {
        start(servers, 0.01);
        List<Sent> good = new ArrayList<>();

        for (int i = 0; i < 15; i++) {
            good.addAll(traffic.send(Fault.timeouts(timeouts), 1));
            traffic.runFor(370);
        }

        assertAtMost(seconds, "done after " + timeouts + " timeouts", longestUntilDone(good));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void goodMessagesThatAreRetryingAtARestartAreNotForgotten(int servers) {
        start(servers, 0.01);
        List<Sent> good = traffic.send(Fault.PARTNER, 12);
        traffic.runFor(120);

        traffic.servers.forEach(server -> server.kill(Duration.ofSeconds(10)));
        traffic.fault = false;
        traffic.runFor(1500);

        assertAtMost(400, "done after a restart", longestUntilDone(good) - 120);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "3, true", "1, false", "3, false"})
    void goodMessagesThatFailedBehindABadBatchAreFoundOnAQuietQueue(int servers, boolean restart) {
        start(servers, 0);
        traffic.send(Fault.BAD, 2000);
        traffic.runFor(120);
        traffic.quiet();
        List<Sent> good = traffic.send(Fault.PARTNER, 12);
        for (int waited = 0; good.stream().anyMatch(sent -> sent.failures == 0); waited += 10) {
            assertThat(waited).as("seconds until each good message has failed").isLessThan(3600);
            traffic.runFor(10);
        }
        traffic.runFor(120);
        double failedFor = longestUntilDone(good);

        if (restart) {
            traffic.servers.forEach(server -> server.kill(Duration.ofSeconds(10)));
        }
        traffic.fault = false;
        traffic.runFor(430);

        assertAtMost(400, "done behind a batch, restart " + restart, longestUntilDone(good) - failedFor);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anotherServersRollbackGoesAheadOfPoison(int servers) {
        start(servers, 0);
        traffic.send(Fault.POISON, 8 * servers);
        traffic.runFor(100);

        List<Sent> good = traffic.send(Fault.NONE, 1);
        traffic.queues.get(0).rollBackElsewhere(good.get(0).id);
        traffic.runFor(1000);

        assertAtMost(180, "done after another server's rollback", longestUntilDone(good));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void newMessagesKeepTheirShareWhileThousandsRecover(int servers) {
        start(servers, 0);
        for (int second = 0; second < 400; second++) {
            traffic.send(Fault.PARTNER, 50);
            traffic.send(Fault.NONE, 5);
            traffic.runFor(1);
        }
        long before = traffic.healthy().count();

        traffic.fault = false;
        traffic.runFor(400);

        assertAtMost(5, "wait during a recovery", longestWait(traffic.healthy().skip(before)));
        assertThat(traffic.failing().filter(sent -> sent.processed == null).count()).isZero();
    }
}
