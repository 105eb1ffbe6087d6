// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoginHistoryTest {
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    private final AtomicLong now = new AtomicLong();
    private final LoginHistory history = new LoginHistory(now::get, SecurityException.class::isInstance);
    private final AtomicInteger sent = new AtomicInteger();

    private void fail(String address, RuntimeException failure, int times) {
        for (int i = 0; i < times; i++) {
            history.admit(address, PATIENCE).ifPresent(turn -> assertThatThrownBy(() -> turn.send(() -> {
                sent.incrementAndGet();
                throw failure;
            })).isSameAs(failure));
        }
    }

    private void refuse(String address, int times) {
        fail(address, new SecurityException(), times);
    }

    private boolean connects(String address) {
        return history.admit(address, PATIENCE).map(turn -> turn.send(() -> true)).orElse(false);
    }

    @Test
    void afterTwoRefusalsAllAddressesTogetherGetOneLoginEachMinute() {
        List<String> addresses = List.of("a", "b", "c");
        addresses.forEach(address -> refuse(address, 1));
        now.addAndGet(LoginHistory.PAUSE.toNanos() - 1);
        addresses.forEach(address -> refuse(address, 10));
        assertThat(sent).hasValue(2);
        now.incrementAndGet();
        addresses.forEach(address -> refuse(address, 10));
        assertThat(sent).hasValue(3);
    }

    @Test
    void aRefusalAgesUntilTheLoginIsAccepted() {
        assertThat(history.sinceRefusal("a")).isEmpty();
        refuse("b", 1);
        now.addAndGet(Duration.ofMinutes(20).toNanos());
        assertThat(history.sinceRefusal("a")).contains(Duration.ofMinutes(20));
        refuse("a", 1);
        assertThat(history.sinceRefusal("a")).contains(Duration.ZERO);
        now.addAndGet(LoginHistory.PAUSE.toNanos());
        assertThat(connects("a")).isTrue();
        assertThat(history.sinceRefusal("a")).isEmpty();
    }

    @Test
    void aMemberThatAcceptsNeitherEndsNorSharesThePauseOfAnother() {
        for (int port = 0; port < 10; port++) {
            history.allowNext("port " + port);
            assertThat(connects("a")).isTrue();
            refuse("b", 3);
        }
        assertThat(sent).as("two, and one for the ports that start after the first login").hasValue(3);
        assertThat(connects("new member")).isTrue();
    }

    @Test
    void portsThatStartTogetherShareOneLoginAndAPortThatStartsAgainGetsAnother() {
        for (int expected = 2; expected <= 4; expected++) {
            for (int port = 0; port < 20; port++) {
                history.allowNext("port " + port);
                refuse("a", 1);
            }
            assertThat(sent).hasValue(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ofCallersThatComeTogetherTwoAreRefused(boolean workedJustNow) {
        if (workedJustNow) {
            assertThat(connects("a")).isTrue();
        }
        CompletableFuture<Void> answer = new CompletableFuture<>();
        List<Thread> callers = callers(10, () -> {
            answer.join();
            throw new SecurityException();
        });

        answer.complete(null);

        await().until(() -> callers.stream().noneMatch(Thread::isAlive));
        assertThat(sent).hasValue(2);
    }

    @Test
    void oneAcceptedLoginLetsAllGoThatWaitedForIt() {
        LoginHistory.Turn first = history.admit("a", PATIENCE).orElseThrow();
        CompletableFuture<Void> answer = new CompletableFuture<>();
        callers(10, answer::join);

        first.send(() -> "connected");

        await().until(() -> sent.get() == 10);
        answer.complete(null);
    }

    /** Sends a login, and gives it up once it is on its way. The result completes when the answer has counted. */
    private CompletableFuture<?> giveUp(String address, CompletableFuture<Void> answer) {
        int before = sent.get();
        try (LoginHistory.Turn turn = history.admitIfAnswering(address, PATIENCE).orElseThrow()) {
            CompletableFuture<?> ended = CompletableFuture.supplyAsync(() -> catchThrowable(() -> turn.send(() -> {
                sent.incrementAndGet();
                answer.join();
                throw new SecurityException();
            })), task -> new Thread(task).start());
            await().pollInterval(Duration.ofMillis(5)).until(() -> sent.get() > before);
            turn.giveUp();
            return ended;
        }
    }

    @Test
    void loginsThatWereGivenUpHoldUpTheirOwnAddressOnlyAndStillCount() {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        List<CompletableFuture<?>> late = List.of(giveUp("a", answer), giveUp("a", answer));
        now.addAndGet(LoginHistory.SLOWEST_REFUSAL.toNanos() - 1);
        assertThat(history.admitIfAnswering("a", PATIENCE)).isEmpty();
        assertThat(history.hasRefusals("a")).isFalse();
        assertThat(connects("b")).isTrue();

        answer.complete(null);
        late.forEach(CompletableFuture::join);

        assertThat(connects("a")).isFalse();
    }

    @Test
    void anAddressThatIsSilentForLongerThanAnyRefusalIsTriedAgain() {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        List<CompletableFuture<?>> late = new ArrayList<>(List.of(giveUp("a", answer), giveUp("a", answer)));
        now.addAndGet(LoginHistory.SLOWEST_REFUSAL.toNanos());
        for (int i = 0; i < 3; i++) {
            late.add(giveUp("a", answer));
        }

        assertThat(sent).hasValue(5);
        answer.complete(null);
        late.forEach(CompletableFuture::join);
    }

    @Test
    void afterARefusalNobodyOvertakesALoginWhoseAnswerIsLate() {
        refuse("a", 1);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        CompletableFuture<?> late = giveUp("a", answer);
        now.addAndGet(PATIENCE.toNanos());
        assertThat(history.admit("a", Duration.ZERO)).isEmpty();

        now.addAndGet(LoginHistory.PAUSE.toNanos());
        assertThat(connects("a")).isTrue();
        answer.complete(null);
        late.join();
    }

    /** Returns when each waits, for its turn or for its answer. */
    private List<Thread> callers(int count, LoginHistory.Call<Void, RuntimeException> login) {
        List<Thread> callers = Stream.generate(() -> new Thread(new FutureTask<>(() ->
                history.admit("a", PATIENCE).orElseThrow().send(() -> {
                    sent.incrementAndGet();
                    return login.call();
                })))).limit(count).toList();
        callers.forEach(Thread::start);
        await().until(() -> callers.stream().allMatch(caller -> caller.getState().name().endsWith("WAITING")));
        return callers;
    }

    @Test
    void aStartEndsAPauseThatBeganSoonAfterOtherPortsHadStarted() {
        assertThat(connects("a")).isTrue();
        history.allowNext("one");
        refuse("a", 2);

        history.allowNext("another");

        assertThat(connects("a")).isTrue();
    }

    @Test
    void anAcceptedLoginEndsThePause() {
        refuse("a", 2);
        now.addAndGet(LoginHistory.PAUSE.toNanos());

        assertThat(connects("a")).isTrue();
        refuse("a", 1);
        assertThat(connects("a")).isTrue();
    }

    @Test
    void otherFailuresNeitherBeginAPauseNorUseUpTheOneLogin() {
        fail("a", new IllegalStateException("no host"), 5);
        assertThat(sent).hasValue(5);
        refuse("b", 2);
        now.addAndGet(LoginHistory.PAUSE.toNanos());
        fail("a", new IllegalStateException("no host"), 1);

        assertThat(connects("b")).isTrue();
    }
}
