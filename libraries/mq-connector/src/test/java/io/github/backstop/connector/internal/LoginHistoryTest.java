// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import java.time.Duration;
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
    private final LoginHistory history = new LoginHistory(now::get);
    private final AtomicInteger sent = new AtomicInteger();

    private void fail(String address, int reason, int times) {
        for (int i = 0; i < times; i++) {
            history.admit(address, PATIENCE).ifPresent(turn -> assertThatThrownBy(() -> turn.send(() -> {
                sent.incrementAndGet();
                throw new MQException(CMQC.MQCC_FAILED, reason, this);
            })).isInstanceOf(MQException.class));
        }
    }

    private void refuse(String address, int times) {
        fail(address, CMQC.MQRC_NOT_AUTHORIZED, times);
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
            throw new MQException(CMQC.MQCC_FAILED, CMQC.MQRC_NOT_AUTHORIZED, this);
        });

        answer.complete(null);

        await().atMost(Duration.ofMinutes(1)).until(() -> callers.stream().noneMatch(Thread::isAlive));
        assertThat(sent).hasValue(2);
    }

    @Test
    void oneAcceptedLoginLetsAllGoThatWaitedForIt() {
        LoginHistory.Turn first = history.admit("a", PATIENCE).orElseThrow();
        CompletableFuture<Void> answer = new CompletableFuture<>();
        callers(10, answer::join);

        first.send(() -> "connected");

        await().atMost(Duration.ofMinutes(1)).until(() -> sent.get() == 10);
        answer.complete(null);
    }

    @Test
    void loginsThatHangHoldUpNobodyBeyondTheirLimitAndStillCount() {
        List<LoginHistory.Turn> hanging = Stream.generate(() -> history.admit("a", PATIENCE).orElseThrow()).limit(2)
                .toList();
        now.addAndGet(PATIENCE.toNanos());
        assertThat(connects("a")).isTrue();

        for (LoginHistory.Turn turn : hanging) {
            turn.close();
            assertThatThrownBy(() -> turn.send(() -> {
                throw new MQException(CMQC.MQCC_FAILED, CMQC.MQRC_NOT_AUTHORIZED, this);
            })).isInstanceOf(MQException.class);
        }

        assertThat(connects("a")).isFalse();
    }

    @Test
    void afterARefusalNobodyOvertakesALoginWhoseAnswerIsLate() {
        refuse("a", 1);
        assertThat(history.admit("a", PATIENCE)).isPresent();
        now.addAndGet(PATIENCE.toNanos());
        assertThat(history.admit("a", Duration.ZERO)).isEmpty();

        now.addAndGet(LoginHistory.PAUSE.toNanos());
        assertThat(connects("a")).isTrue();
    }

    /** Returns when each waits, for its turn or for its answer. */
    private List<Thread> callers(int count, LoginHistory.Call<Void, MQException> login) {
        List<Thread> callers = Stream.generate(() -> new Thread(new FutureTask<>(() ->
                history.admit("a", PATIENCE).orElseThrow().send(() -> {
                    sent.incrementAndGet();
                    return login.call();
                })))).limit(count).toList();
        callers.forEach(Thread::start);
        await().atMost(Duration.ofMinutes(1)).until(() -> callers.stream()
                .allMatch(caller -> caller.getState().name().endsWith("WAITING")));
        return callers;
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
        fail("a", CMQC.MQRC_HOST_NOT_AVAILABLE, 5);
        assertThat(sent).hasValue(5);
        refuse("b", 2);
        now.addAndGet(LoginHistory.PAUSE.toNanos());
        fail("a", CMQC.MQRC_HOST_NOT_AVAILABLE, 1);

        assertThat(connects("b")).isTrue();
    }
}
