// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.SimulatedQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** While keepOrder is unset, a message passes a failing one if it would expire behind it. */
class ExpiringMessagesTest extends RetryForFixture {

    private static void request(SimulatedQueue queue, String name, int seconds) {
        queue.model.putExpiring(name, queue.time.instant().plusSeconds(seconds));
    }

    @ParameterizedTest
    @MethodSource("causes")
    void onlyThoseThatWouldExpirePass(Throwable cause) {
        SimulatedQueue queue = ordered();
        poison = cause;
        queue.put("bad");
        queue.put("lasting");
        request(queue, "tomorrow", 86_400);
        ids("request", 3).forEach(name -> request(queue, name, 12));

        queue.runFor(290);
        assertThat(queue.processed).isEqualTo(ids("request", 3));
        assertThat(queue.port().history()).filteredOn(entry -> entry.toString().contains("BSTP1744I")).hasSize(1);

        queue.runFor(20);
        assertThat(queue.processed).endsWith("lasting", "tomorrow");
        assertThat(queue.backedOut).containsExactly("bad");
    }

    @ParameterizedTest
    @ValueSource(ints = {100, 500, 1_900})
    void aMessageWithLittleTimePassesAtOnce(int millis) {
        SimulatedQueue queue = ordered();
        queue.put("bad");
        queue.runFor(20);

        for (String name : ids("request", 20)) {
            queue.model.putExpiring(name, queue.time.instant().plusMillis(millis));
            queue.settle();
            assertThat(queue.processed).contains(name);
            queue.time.advance(Duration.ofMillis(150));
        }
    }

    @Test
    void aQueueThatCannotBeBrowsedIsReportedOnceInAWait() {
        SimulatedQueue queue = ordered();
        queue.model.browseRefusal = "MQRC_NOT_AUTHORIZED 2035";
        queue.put("bad");
        queue.runFor(20);

        queue.model.browseRefusal = "";
        request(queue, "request", 40);
        queue.runFor(40);

        assertThat(queue.port().history()).filteredOn(entry -> entry.toString().contains("BSTP1745W")).singleElement()
                .asString().contains("cannot be browsed: MQRC_NOT_AUTHORIZED 2035", "can expire");
        assertThat(queue.processed).containsExactly("request");
    }

    @Test
    void withKeepOrderTheyExpire() {
        SimulatedQueue queue = ordered("keepOrder", "true");
        queue.put("bad");
        request(queue, "request", 12);

        queue.runFor(290);

        assertThat(queue.calls).containsOnly("bad");
        assertThat(queue.waiting()).containsExactly("bad");
    }

    @ParameterizedTest
    @CsvSource({"2, 12", "60, 200", "250, 400"})
    void aFaultThatTheyOutliveKeepsTheOrder(int faultSeconds, int lifetime) {
        SimulatedQueue queue = ordered();
        outage = UNKNOWN;
        queue.put("good");
        request(queue, "free", lifetime);
        queue.runFor(faultSeconds);

        outage = null;
        queue.runFor(60);

        assertThat(queue.processed).containsExactly("good", "free");
    }

    @Test
    void passingChangesNeitherTheRetriesNorTheLogOfTheFirstMessage() {
        SimulatedQueue quiet = ordered();
        SimulatedQueue busy = ordered();
        List.of(quiet, busy).forEach(queue -> queue.put("bad"));
        for (int second = 0; second < 290; second++) {
            request(busy, "request" + second, 10);
            List.of(quiet, busy).forEach(queue -> queue.runFor(1));
        }

        assertThat(busy.calls).filteredOn("bad"::equals).isEqualTo(quiet.calls);
        assertThat(busy.port().history()).hasSize(quiet.port().history().size() + 1);
    }

    @Test
    void aRequestThatFailsIsRetriedAndThePortStillShowsTheFirstMessage() {
        SimulatedQueue queue = ordered();
        queue.put("bad");
        queue.runFor(130);
        outage = PAGE;
        request(queue, "request", 30);
        queue.runFor(17);
        assertThat(queue.calls).filteredOn("request"::equals).hasSize(2);
        assertThat(queue.port().outages().status().orElseThrow().cause()).contains("503");

        outage = null;
        queue.runFor(5);

        assertThat(queue.processed).containsExactly("request");
    }

    @Test
    void inAKnownOutageOneRequestASecondIsTriedAndNothingIsMoved() {
        SimulatedQueue queue = ordered();
        outage = KNOWN;
        queue.put("good");
        ids("request", 200).forEach(name -> request(queue, name, 60));

        queue.runFor(400);

        assertThat(queue.calls).filteredOn(name -> name.startsWith("request")).hasSizeBetween(1, 30);
        assertThat(queue.backedOut).isEmpty();
    }

    @Test
    void requestsWithTheIdOfTheFailingMessagePass() {
        SimulatedQueue queue = new SimulatedQueue(0, name -> name.equals("same#0") ? UNKNOWN : null, "retryFor", "300");
        ids("same#", 3).forEach(name -> request(queue, name, 40));

        queue.runFor(25);

        assertThat(queue.processed).containsExactly("same#1", "same#2");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    @Tag("slow")
    void inMixedTrafficNoGoodMessageExpiresAndThoseWithoutExpiryKeepTheirOrder(int seed) {
        Random random = new Random(seed);
        SimulatedQueue queue = ordered("retryFor", "100");
        List<String> requests = new ArrayList<>();
        List<String> lasting = new ArrayList<>();
        for (int second = 0; second < 300; second++) {
            int kind = random.nextInt(100);
            if (kind < 2) {
                queue.put("bad" + second);
            } else if (kind < 5) {
                request(queue, "bad" + second, 4 + random.nextInt(200));
            } else if (kind < 40) {
                request(queue, "request" + second, 4 + random.nextInt(random.nextBoolean() ? 20 : 600));
                requests.add("request" + second);
            } else if (kind < 55) {
                queue.put("lasting" + second);
                lasting.add("lasting" + second);
            }
            queue.runFor(1);
        }
        queue.runFor(2500);

        assertThat(queue.processed).doesNotHaveDuplicates().containsAll(requests).containsSubsequence(lasting);
        assertThat(queue.backedOut).allMatch(name -> name.startsWith("bad"));
    }
}
