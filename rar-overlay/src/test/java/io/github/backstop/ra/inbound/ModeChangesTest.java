// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQQueueManager;
import io.github.backstop.ra.inbound.ModeChange.Mode;
import io.github.backstop.ra.inbound.ModeChange.State;
import io.github.backstop.ra.inbound.ModeChange.Way;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes the mode of a running port. With {@code -Dchanges=REGEX} it plays all the changes that match. */
@Tag("client")
class ModeChangesTest extends AdministeredPort {
    private static final int THRESHOLD = 3;
    /** The failures before a change from time to counts. They exceed the new threshold and maximumRetries. */
    private static final int MANY = THRESHOLD + 3;
    private static final String[] GOOD = Service.numbered("good", 5);

    private final CompletableFuture<Void> cut = new CompletableFuture<>();
    private final CompletableFuture<Void> givenUp = new CompletableFuture<>();

    static List<ModeChange> changes() {
        String wanted = System.getProperty("changes");
        return wanted == null ? ModeChange.cover()
                : ModeChange.all().stream().filter(change -> change.toString().matches(wanted)).toList();
    }

    @Tag("adapter")
    @ParameterizedTest
    @CsvSource({"ORDERED, COUNTED_BY_PORT", "FLOW, COUNTED_BY_PORT", "OUTAGES_BY_PORT, COUNTED_BY_PORT",
        "ORDERED, FLOW", "ORDERED, OUTAGES_BY_CLIENT", "ORDERED, ORDERED"})
    void aRetryingMessageEndsAsTheNewModeSays(Mode from, Mode to) throws Exception {
        goodMessagesCommitOnceAndTheBadOneIsMoved(new ModeChange(from, to, State.RETRYING, Way.APPLY, Source.QUEUE));
    }

    static List<ModeChange> subscribersChanges() {
        return ModeChange.all().stream().filter(change -> change.source() != Source.QUEUE
                && change.state() == State.RETRYING && change.way() == Way.APPLY).toList();
    }

    @Tag("adapter")
    @ParameterizedTest
    @MethodSource("subscribersChanges")
    void aRetryingPublicationEndsAsTheNewModeSays(ModeChange change) throws Exception {
        goodMessagesCommitOnceAndTheBadOneIsMoved(change);
    }

    @Tag("adapter")
    @ParameterizedTest
    @MethodSource("changes")
    void goodMessagesCommitOnceAndTheBadOneIsMoved(ModeChange change) throws Exception {
        boolean altersOnly = change.from() == change.to();
        int first = change.from().needsBothresh() ? MANY : 0;
        MQQueueManager active = change.state() == State.STANDBY ? takeTheQueue() : null;
        start(change.source(), first, settings(change.from(), altersOnly ? 60 : 9000, altersOnly ? 50 : first),
                spec -> spec.setDrainTimeout(change.state() == State.SLOW ? "1" : null));
        reach(change.state(), change.from());

        int failures = deliveriesOfBad();
        int highestCount = site.backoutCounts(input()).stream().reduce(failures, Math::max);
        int threshold = change.to().needsBothresh() || altersOnly ? Math.max(first, highestCount) + THRESHOLD : 0;
        alter(threshold);
        if (!altersOnly) {
            save(settings(change.to(), 5, threshold));
        }
        service.outage = null;
        Optional<String> answer = putInForce(change);
        if (active != null) {
            active.disconnect();
        }

        if (failures == 0) {
            passUntil(() -> isStarted() && site.depth(input()) == 0);
            send("bad");
        }
        // Good messages come only afterwards, because a success would end a pause that the change has invented.
        passUntil(() -> site.depth("BOQ") > 0 && site.isSettled("BOQ") || port.getState().equals("STOPPED")
                || deliveriesOfBad() > 100);
        assertThat(site.bodies("BOQ")).as(port.getReason()).containsExactly("bad");
        if (change.state() != State.PAUSED) {
            send(GOOD);
        }
        passUntil(() -> isStarted() && service.processed.size() >= GOOD.length && site.depth(input()) == 0);
        assertThat(service.processed).containsExactlyInAnyOrder(GOOD);
        assertThat(port.forecast(0).mode()).isEqualTo(change.resultingMode());
        assertSentenceHeld(change.to(), change.to().needsBothresh() ? threshold : THRESHOLD, failures);
        assertThat(port.savedSettings().differs()).isFalse();
        answer.ifPresent(text -> assertThat(text).endsWith("On failure: " + sentence()));
    }

    private void assertSentenceHeld(Mode mode, int limit, int failuresBefore) {
        assertThat(sentence()).contains("moved to BOQ after " + (mode.isTimed() ? "failing" : limit + " deliveries"));
        if (!mode.isTimed()) {
            // An attempt that was due at the change counts for nothing.
            assertThat(deliveriesOfBad()).isBetween(limit, failuresBefore == 0 ? limit : failuresBefore + 1 + limit);
        }
    }

    private static String settings(Mode mode, int retryFor, int threshold) {
        if (mode.isTimed()) {
            return "redeliveryDelay=500 maximumRedeliveryDelay=1000 outagePause=2 retryFor=" + retryFor
                    + (mode == Mode.FLOW ? " keepOrder=false" : "");
        }
        return "outageDetection=" + mode.pauses() + (mode.needsBothresh() ? " maximumRetries=" + (threshold + 2)
                : " maximumRetries=" + (THRESHOLD + 2) + " backoutThreshold=" + THRESHOLD);
    }

    /** Leaves the port's time stopped, so that the change meets this state. */
    private void reach(State state, Mode mode) throws Exception {
        site.time().holdLimits(true);
        site.time().stop();
        if (state == State.PAUSED) {
            service.outage = Service.REFUSED;
            send(GOOD);
            passUntil(() -> !port.getNextAttempt().isEmpty() && port.getRolledBack() > THRESHOLD);
        } else if (state == State.STANDBY) {
            assertThat(port.isStandby()).isTrue();
        } else if (state == State.SLOW || state == State.FAILING) {
            service.call = () -> {
                service.call = () -> { };
                await().until(() -> state == State.SLOW ? givenUp.isDone() : !isStarted());
            };
            send(state == State.SLOW ? "slow" : "bad");
            await().until(() -> bean.bodies().size() == 1);
        } else if (state != State.IDLE && mode.isTimed()) {
            send("bad");
            passUntil(() -> port.getRolledBack() >= MANY && (mode == Mode.FLOW || !port.getNextAttempt().isEmpty()));
        } else if (state != State.IDLE) {
            // A port that counts retries at once, so the bean keeps the second delivery until the change has begun.
            service.call = () -> {
                if (deliveriesOfBad() == 2) {
                    await().until(() -> !isStarted() || cut.isDone());
                }
            };
            send("bad");
            await().until(() -> deliveriesOfBad() == 2);
        }
        if (state == State.STOPPED) {
            port.stop();
        }
    }

    private String applyAndCheckAnswer(ModeChange change) {
        Map<String, String> former = port.getSettings();
        if (change.state() == State.SLOW) {
            assertThatThrownBy(this::apply).hasMessageContainingAll("Nothing was changed", "keeps the former values");
            assertThat(isStarted()).isTrue();
            givenUp.complete(null);
            await().until(() -> port.getCommitted() == 1);
            assertThat(port.getSettings()).isEqualTo(former);
            service.processed.clear();
        }
        String answer = apply();
        if (answer.startsWith("Applied")) {
            assertThat(port.savedSettings().differs()).as(answer).isFalse();
            assertThat(answer.contains("at its takeover")).as(answer).isEqualTo(change.state() == State.STANDBY);
        } else {
            assertThat(change.state()).as(answer).isNotIn(State.IDLE, State.SLOW, State.STANDBY);
            assertThat(answer).containsPattern((change.state() == State.STOPPED ? "next start" : "next attempt")
                    + " applies" + (change.from() == change.to() ? "|no saved change" : ""));
        }
        return answer;
    }

    /** Returns Apply's answer. */
    private Optional<String> putInForce(ModeChange change) throws Exception {
        Optional<String> answer = Optional.empty();
        if (change.way() == Way.APPLY) {
            answer = Optional.of(applyAndCheckAnswer(change));
        } else if (change.way() == Way.RESTART) {
            port.stop();
        } else {
            cutConnections();
            cut.complete(null);
            await().until(() -> !isStarted());
        }
        if (change.way() == Way.RESTART || change.state() == State.STOPPED) {
            port.start();
        }
        site.time().resume();
        return answer;
    }

    private void passUntil(Callable<Boolean> condition) {
        await().untilAsserted(() -> {
            boolean reached = condition.call();
            if (!reached && !port.isStarting() && port.getActiveSessions() == 0
                    && (isStarted() || !port.getNextAttempt().isEmpty() || port.getCondition().equals("RECOVERING"))) {
                site.time().skip(Duration.ofSeconds(1));
            }
            assertThat(reached).as(port.getState() + " " + port.getReason()).isTrue();
        });
    }

    private int deliveriesOfBad() {
        return Collections.frequency(bean.bodies(), "bad");
    }
}
