// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.ra.config.ConnectionSettings;
import jakarta.jms.JMSSecurityException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RefusedLoginsTest {
    private static final ConnectionSettings APP = new ConnectionSettings("127.0.0.1", 1, "APP", "", "", "", "app",
            "old", "", "");

    private final AtomicLong now = new AtomicLong();
    private final RefusedLogins logins = new RefusedLogins(now::get);
    private int sent;

    private void fail(ConnectionSettings settings, int reason, int times) {
        for (int i = 0; i < times; i++) {
            assertThatThrownBy(() -> logins.base(settings, () -> {
                sent++;
                throw new MQException(CMQC.MQCC_FAILED, reason, this);
            })).matches(thrown -> MqFailure.of(thrown).reason() == reason);
        }
    }

    @Test
    void afterTwoRefusalsOneLoginIsSentEachMinute() {
        fail(APP, CMQC.MQRC_NOT_AUTHORIZED, 10);
        assertThat(sent).isEqualTo(2);
        now.addAndGet(RefusedLogins.PAUSE.toNanos() - 1);
        fail(APP, CMQC.MQRC_NOT_AUTHORIZED, 10);
        assertThat(sent).isEqualTo(2);
        now.incrementAndGet();
        fail(APP, CMQC.MQRC_NOT_AUTHORIZED, 10);
        assertThat(sent).isEqualTo(3);
    }

    @Test
    void portsThatStartTogetherShareOneLoginAndAPortThatStartsAgainGetsAnother() {
        for (int expected = 2; expected <= 4; expected++) {
            for (int port = 0; port < 20; port++) {
                logins.allowNext(APP, "port " + port);
                fail(APP, CMQC.MQRC_NOT_AUTHORIZED, 1);
            }
            assertThat(sent).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void callersThatComeTogetherWaitForTheFirstAnswer(boolean workedBefore) throws Exception {
        if (workedBefore) {
            logins.base(APP, () -> "connected");
            now.addAndGet(RefusedLogins.LONGEST_WAIT.toNanos());
        }
        CompletableFuture<Void> answer = new CompletableFuture<>();
        AtomicInteger arrived = new AtomicInteger();
        List<Thread> callers = Stream.generate(() -> caller(arrived, answer)).limit(10).toList();
        await().atMost(Duration.ofMinutes(1)).until(() -> callers.stream()
                .allMatch(caller -> caller.getState().name().endsWith("WAITING")));

        answer.complete(null);

        await().atMost(Duration.ofMinutes(1)).until(() -> callers.stream().noneMatch(Thread::isAlive));
        assertThat(arrived).hasValue(2);
    }

    @Test
    void anAttemptThatHangsHoldsUpNobodyForLong() throws Exception {
        CompletableFuture<Void> answer = new CompletableFuture<>();
        AtomicInteger arrived = new AtomicInteger();
        caller(arrived, answer);
        await().atMost(Duration.ofMinutes(1)).until(() -> arrived.get() == 1);

        now.addAndGet(RefusedLogins.LONGEST_WAIT.toNanos());

        assertThat(logins.base(APP, () -> "connected")).isEqualTo("connected");
        answer.complete(null);
    }

    private Thread caller(AtomicInteger arrived, CompletableFuture<Void> answer) {
        Thread caller = new Thread(new FutureTask<>(() -> logins.base(APP, () -> {
            arrived.incrementAndGet();
            answer.join();
            throw new MQException(CMQC.MQCC_FAILED, CMQC.MQRC_NOT_AUTHORIZED, this);
        })));
        caller.start();
        return caller;
    }

    @Test
    void anAcceptedLoginEndsThePause() throws MQException {
        fail(APP, CMQC.MQRC_NOT_AUTHORIZED, 2);
        now.addAndGet(RefusedLogins.PAUSE.toNanos());

        assertThat(logins.base(APP, () -> "first")).isEqualTo("first");
        assertThat(logins.base(APP, () -> "second")).isEqualTo("second");
    }

    @Test
    void otherFailuresAndOtherPasswordsAreNotHeldBack() throws MQException {
        fail(APP, CMQC.MQRC_HOST_NOT_AVAILABLE, 5);
        assertThat(sent).isEqualTo(5);
        fail(APP, CMQC.MQRC_NOT_AUTHORIZED, 2);

        assertThat(logins.base(APP.withUser("app", "new"), () -> "connected")).isEqualTo("connected");
    }

    @Test
    void aChangedPasswordFileIsTriedAtOnce(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("password"), "old");
        ConnectionSettings settings = new ConnectionSettings("127.0.0.1", 1, "APP", "", "", "", "app", "", "", "",
                Map.of("passwordFile", file.toString()));
        fail(settings, CMQC.MQRC_NOT_AUTHORIZED, 3);

        Files.setLastModifiedTime(file, FileTime.fromMillis(1000));

        assertThat(logins.base(settings, () -> "connected")).isEqualTo("connected");
    }

    @Test
    void jmsCallersShareThePauseAndGetASecurityException() {
        fail(APP, CMQC.MQRC_NOT_AUTHORIZED, 2);

        assertThatThrownBy(() -> logins.jms(APP, () -> "connected")).isInstanceOf(JMSSecurityException.class)
                .hasFieldOrPropertyWithValue("errorCode", "JMSWMQ2013").hasMessageContaining("once a minute")
                .matches(RefusedLogins::wasNotSent);
    }
}
