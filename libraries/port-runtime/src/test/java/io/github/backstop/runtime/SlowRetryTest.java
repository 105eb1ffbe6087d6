// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.SimulatedQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** While keepOrder is unset, a port holds back a retry that would keep its session until another message expires. */
class SlowRetryTest extends RetryForFixture {

    private static final int TIMEOUT = 30;

    private final Map<String, Instant> expiries = new HashMap<>();
    /** When each delivery began that timed out. */
    private final List<Instant> timeouts = new ArrayList<>();

    static Stream<Integer> seeds() {
        return IntStream.range(0, Integer.getInteger("seeds", 4)).boxed();
    }

    private SimulatedQueue timingOut(int seconds, String... settings) {
        SimulatedQueue queue = ordered(settings);
        queue.takes = name -> {
            if (!name.startsWith("bad")) {
                return Duration.ZERO;
            }
            timeouts.add(queue.time.instant());
            return Duration.ofSeconds(seconds);
        };
        return queue;
    }

    private void request(SimulatedQueue queue, String name, int seconds) {
        expiries.put(name, queue.time.instant().plusSeconds(seconds));
        queue.model.putExpiring(name, expiries.get(name));
    }

    private void requests(SimulatedQueue queue, int seconds, int lifetime) {
        for (int second = 0; second < seconds; second++) {
            request(queue, "free" + expiries.size(), lifetime);
            queue.runFor(1);
        }
    }

    private List<Instant> missed(SimulatedQueue queue) {
        return expiries.keySet().stream().filter(name -> name.startsWith("free") && !queue.processed.contains(name))
                .map(expiries::get).toList();
    }

    private static boolean isWithin(Instant time, Instant start, int seconds) {
        return !time.isBefore(start) && !time.isAfter(start.plusSeconds(seconds));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void requestsExpireOnlyInThePoisonMessagesFirstAndLastDelivery(int seed) {
        Random random = new Random(seed);
        int timeout = 10 + random.nextInt(50);
        int percent = 10 + random.nextInt(90);
        SimulatedQueue queue = timingOut(timeout);
        requests(queue, 1, 5);
        queue.put("bad");
        queue.put("lasting", 3);
        for (int second = 0; second < 500; second++) {
            if (random.nextInt(100) < percent) {
                request(queue, "free" + expiries.size(), 4 + random.nextInt(random.nextBoolean() ? 6 : 100));
            }
            queue.runFor(1);
        }

        assertThat(timeouts).hasSize(2);
        assertThat(missed(queue)).allMatch(expiry ->
                timeouts.stream().anyMatch(start -> isWithin(expiry, start, timeout + 2)));
        assertThat(queue.backedOut).containsExactly("bad");
        assertThat(queue.processed).doesNotHaveDuplicates().containsSubsequence(ids("lasting", 3));
    }

    /** It lives longer than one retry, but has waited for a part of that time when the retry is due. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aWaitingRequestPassesBeforeARetryThatWouldOutlastIt(int seed) {
        Random random = new Random(seed);
        SimulatedQueue queue = timingOut(TIMEOUT, "redeliveryDelay", "20000", "maximumRedeliveryDelay", "20000");
        queue.put("bad");
        queue.runFor(TIMEOUT + random.nextInt(3));
        request(queue, "free", 42 + random.nextInt(5));

        queue.runFor(400);

        assertThat(queue.processed).containsExactly("free");
        assertThat(queue.backedOut).containsExactly("bad");
    }

    /** Also the last retry, which nothing holds back any longer. */
    @ParameterizedTest
    @ValueSource(ints = {130, 400, 700})
    void noRetryBeginsWhileARequestWaitsThatItWouldOutlast(int millisBetween) {
        SimulatedQueue queue = timingOut(TIMEOUT);
        List<String> outlasted = new ArrayList<>();
        queue.takes = queue.takes.compose(name -> {
            queue.waiting().stream().filter(other -> name.equals("bad") && other.startsWith("free"))
                    .forEach(outlasted::add);
            return name;
        });
        queue.put("bad");
        queue.settle();

        for (int millis = 0; millis < 450_000; millis += millisBetween) {
            request(queue, "free" + expiries.size(), 10);
            queue.settle();
            queue.time.advance(Duration.ofMillis(millisBetween));
            queue.settle();
        }

        assertThat(outlasted).isEmpty();
        assertThat(queue.backedOut).containsExactly("bad");
    }

    /** After retryFor, one attempt delivers the first message, the next one, and the first again. */
    @ParameterizedTest
    @ValueSource(strings = {"lasting", "bad2"})
    void aRequestPassesBetweenTheSlowDeliveriesOfOneAttempt(String next) {
        SimulatedQueue queue = timingOut(TIMEOUT, "retryFor", "20");
        queue.put("bad");
        queue.put(next);
        queue.runFor(TIMEOUT + 10);
        assertThat(timeouts).hasSize(2);
        request(queue, "free", TIMEOUT + 10);

        queue.runFor(600);

        assertThat(queue.processed).contains("free");
        assertThat(queue.backedOut).startsWith("bad");
    }

    @Test
    void aRetryOfLessThanASecondGivesWayToRequestsThatLiveShorterStill() {
        SimulatedQueue queue = ordered();
        queue.takes = name -> Duration.ofMillis(name.equals("bad") ? 900 : 0);
        queue.put("bad");
        queue.runFor(1);

        for (String name : ids("free", 500)) {
            queue.model.putExpiring(name, queue.time.instant().plusMillis(500));
            queue.settle();
            queue.time.advance(Duration.ofMillis(200));
        }

        assertThat(queue.processed).isEqualTo(ids("free", 500));
    }

    @Test
    void aPassingMessageIsNotRetriedSlowlyWhileANewRequestWaits() {
        SimulatedQueue queue = ordered();
        queue.takes = name -> Duration.ofSeconds(name.equals("badRequest") ? TIMEOUT : name.equals("bad") ? 0 : 4);
        queue.put("bad");
        request(queue, "badRequest", 100);
        queue.runFor(60);
        request(queue, "first", 100);
        queue.runFor(22);
        request(queue, "second", 100); // it is due together with the retry
        queue.runFor(4);
        assertThat(queue.calls).containsOnlyOnce("badRequest").endsWith("first", "second");
        request(queue, "free", 20);

        queue.runFor(20);

        assertThat(queue.processed).contains("free");
    }

    @Test
    void requestsThatOutliveARetryDoNotDelayIt() {
        SimulatedQueue quiet = timingOut(TIMEOUT);
        SimulatedQueue busy = timingOut(TIMEOUT);
        List.of(quiet, busy).forEach(queue -> queue.put("bad"));

        quiet.runFor(290);
        requests(busy, 290, 120);
        assertThat(busy.calls).filteredOn("bad"::equals).isEqualTo(quiet.calls);

        busy.runFor(200);
        assertThat(missed(busy)).isEmpty();
    }

    @Test
    void withKeepOrderNoRetryIsHeldBack() {
        SimulatedQueue queue = timingOut(TIMEOUT, "keepOrder", "true");
        requests(queue, 1, 10);
        queue.put("bad");

        requests(queue, 100, 10);

        assertThat(timeouts).hasSize(4);
    }

    private SimulatedQueue afterOneTimeout(int lifetime, String... settings) {
        SimulatedQueue queue = ordered(settings);
        requests(queue, 1, 10);
        outage = UNKNOWN;
        queue.slow.put("good", Duration.ofSeconds(TIMEOUT));
        request(queue, "good", lifetime);
        requests(queue, TIMEOUT, 10);
        outage = null;
        return queue;
    }

    @Test
    void aGoodMessageIsRetriedAtTheEndOfItsTimeHoweverLongRequestsCome() {
        SimulatedQueue queue = afterOneTimeout(86_400);

        requests(queue, 290, 10);
        assertThat(queue.processed).doesNotContain("good");
        assertThat(queue.port().outages().status().orElseThrow().nextAttempt()).isPresent();

        requests(queue, 15 + TIMEOUT, 10);
        assertThat(queue.processed).contains("good");
    }

    @Test
    void theRetryComesWhenNoRequestHasForTenTimesItsDuration() {
        SimulatedQueue queue = afterOneTimeout(86_400, "retryFor", "3600");
        requests(queue, 60, 10);

        queue.runFor(9 * TIMEOUT);
        assertThat(queue.processed).doesNotContain("good");

        queue.runFor(TIMEOUT + 2);
        assertThat(queue.processed).contains("good");
    }

    @Test
    void aMessageThatIsHeldBackDoesNotExpireItself() {
        SimulatedQueue queue = afterOneTimeout(100);

        requests(queue, 70, 10);

        assertThat(queue.processed).contains("good");
    }

    @Test
    void anOperatorsRetryIsNotHeldBack() {
        SimulatedQueue queue = afterOneTimeout(86_400);
        requests(queue, 20, 10);

        queue.port().outages().tryNow();
        queue.settle();

        assertThat(queue.processed).contains("good");
    }

    @Test
    void aRequestThatTimesOutAsItPassesIsRetriedOnlyAtHalfOfItsRemainingTime() {
        SimulatedQueue queue = timingOut(TIMEOUT, "retryFor", "900");
        requests(queue, 1, 10);
        queue.put("bad");
        requests(queue, 60, 10);

        request(queue, "badRequest", 400);
        requests(queue, 210, 10);
        assertThat(queue.calls).containsOnlyOnce("badRequest");

        requests(queue, 10, 10);
        assertThat(queue.calls).filteredOn("badRequest"::equals).hasSize(2);
    }
}
