// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.mq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.ra.config.ConnectionSettings;
import jakarta.jms.JMSSecurityException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
