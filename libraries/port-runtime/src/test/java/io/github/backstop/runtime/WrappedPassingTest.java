// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.runtime.support.SimulatedQueue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Behind a wrapped adapter, messages that would expire pass a failing one by a selector. */
class WrappedPassingTest extends RetryForFixture {

    private SimulatedQueue wrapped(String... more) {
        return queue(0, true, more);
    }

    private static void request(SimulatedQueue queue, String name, int seconds) {
        queue.model.putExpiring(name, queue.time.instant().plusSeconds(seconds));
    }

    private static void requests(SimulatedQueue queue, List<String> names) {
        for (String name : names) {
            request(queue, name, 12);
            queue.runFor(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "4"})
    void onlyThoseThatWouldExpirePassAndTheFirstKeepsItsRetries(String sessions) {
        SimulatedQueue quiet = wrapped("maximumSessions", sessions);
        SimulatedQueue busy = wrapped("maximumSessions", sessions);
        for (SimulatedQueue queue : List.of(quiet, busy)) {
            queue.put("bad");
            queue.runFor(1);
            queue.put("lasting");
            request(queue, "tomorrow", 86_400);
        }

        quiet.runFor(290);
        requests(busy, ids("request", 280));
        busy.runFor(10);
        assertThat(busy.processed).isEqualTo(ids("request", 280));
        assertThat(busy.calls).filteredOn("bad"::equals).isEqualTo(quiet.calls);
        assertThat(busy.port().history()).hasSize(quiet.port().history().size() + 1);

        busy.runFor(20);
        assertThat(busy.processed).endsWith("lasting", "tomorrow");
        assertThat(busy.backedOut).containsExactly("bad");
    }

    @Test
    void withKeepOrderTheyExpire() {
        SimulatedQueue queue = wrapped("keepOrder", "true");
        queue.put("bad");

        requests(queue, ids("request", 30));

        assertThat(queue.calls).containsOnly("bad");
    }

    @ParameterizedTest
    @CsvSource({"2, 12", "60, 200", "250, 400"})
    void aFaultThatTheyOutliveKeepsTheOrder(int faultSeconds, int lifetime) {
        SimulatedQueue queue = wrapped();
        outage = UNKNOWN;
        queue.put("good");
        request(queue, "free", lifetime);
        queue.runFor(faultSeconds);

        outage = null;
        queue.runFor(60);

        assertThat(queue.processed).containsExactly("good", "free");
    }

    /** The selectors of so many do not fit into one attempt, and each failure ends one. */
    @Test
    @Tag("slow")
    void requestsThatFailHoldUpNoOthersAndAreForgottenWhenTheyExpire() {
        SimulatedQueue queue = wrapped();
        request(queue, "bad", 200);
        for (int number = 0; number < 3_000; number++) {
            request(queue, (number % 100 == 0 ? "bad" : "request") + number, 12);
        }

        queue.runFor(20);

        assertThat(queue.processed).hasSize(2_970).doesNotHaveDuplicates();
        assertThat(queue.port().waiting().first(100)).extracting(WaitingMessages.Message::messageId)
                .containsExactly("bad");
    }

    @ParameterizedTest
    @MethodSource("causes")
    @Tag("slow")
    void anOutageMovesNoMoreThanWithoutRequestsAndCallsTheBeanSparingly(Throwable cause) {
        SimulatedQueue quiet = wrapped();
        SimulatedQueue busy = wrapped();
        outage = cause;
        List.of(quiet, busy).forEach(queue -> queue.put("good", 10));

        quiet.runFor(700);
        requests(busy, ids("request", 700));

        assertThat(busy.backedOut).isEqualTo(quiet.backedOut);
        assertThat(busy.calls).hasSizeLessThan(3 * 700);
    }

    @Test
    void theTimeInWhichARequestFailsAsItPassesDoesNotCount() {
        SimulatedQueue queue = wrapped();
        outage = UNKNOWN;
        queue.put("good", 2);
        request(queue, "request", 355);

        requests(queue, ids("short", 354));

        assertThat(queue.calls).contains("request");
        assertThat(queue.backedOut).containsExactly("good0");
    }

    @Test
    void aMessageWithAnOutagesCauseStaysAlthoughRequestsSucceed() {
        SimulatedQueue queue = wrapped();
        outage = KNOWN;
        queue.put("good");

        requests(queue, ids("free", 700));
        queue.runFor(5);

        assertThat(queue.processed).isEqualTo(ids("free", 700));
        assertThat(queue.backedOut).isEmpty();
    }

    @Test
    void aSelectedMessageThatAnotherServerTakesHoldsUpNoOther() {
        SimulatedQueue queue = wrapped();
        queue.put("bad");
        queue.runFor(130);
        request(queue, "taken", 12);
        queue.runFor(5);
        queue.model.delete("taken");
        queue.runFor(2);

        request(queue, "request", 5);
        queue.runFor(5);

        assertThat(queue.processed).containsExactly("request");
    }

    @Test
    void aSlowRetryGivesWay() {
        SimulatedQueue queue = wrapped();
        queue.takes = name -> Duration.ofSeconds(name.equals("bad") ? 30 : 0);
        requests(queue, List.of("earlier"));
        queue.put("bad");
        queue.runFor(30);

        requests(queue, ids("request", 250));

        assertThat(queue.calls).containsOnlyOnce("bad").containsAll(ids("request", 248));
    }

    @Test
    void afterAKillInAPassingDeliveryNothingIsLostAndTheFirstKeepsItsTime(@TempDir Path directory) {
        SimulatedQueue queue = wrapped();
        queue.directory = Optional.of(directory);
        queue.restartServer();
        queue.put("bad");
        queue.put("lasting");
        queue.runFor(200);
        queue.slow.put("request", Duration.ofSeconds(10));
        request(queue, "request", 40);
        queue.runFor(25);
        assertThat(queue.model.isTaken("request")).isTrue();

        queue.killServer(Duration.ofSeconds(1));
        queue.runFor(60);
        assertThat(queue.processed).containsExactly("request");

        queue.runFor(80);
        assertThat(queue.processed).containsExactly("request", "lasting");
        assertThat(queue.backedOut).containsExactly("bad");
    }

    @Test
    void aQueueThatCannotBeBrowsedIsReportedOnceInAWait() {
        SimulatedQueue queue = wrapped();
        queue.model.browseRefusal = "no permission BROWSE";
        queue.put("bad");
        queue.runFor(20);

        queue.model.browseRefusal = "";
        request(queue, "request", 40);
        queue.runFor(40);

        assertThat(queue.port().history()).filteredOn(entry -> entry.toString().contains("BSTP1745W")).singleElement()
                .asString().contains("cannot be browsed: no permission BROWSE");
        assertThat(queue.processed).containsExactly("request");
    }
}
