// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.requeue.jms.FakeProvider;
import jakarta.jms.DeliveryMode;
import jakarta.transaction.Status;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The interceptor cannot tell whether its bean is behind the port that a privacy file hides. */
class HiddenPortTest {
    private static final Logger LOGGER = Logger.getLogger("io.github.backstop.ejb");
    private static final IllegalStateException FAILURE =
            new IllegalStateException("no salary for Ana", new IOException("Lima is unknown"));

    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final StreamHandler handler = new StreamHandler(log, new SimpleFormatter());

    @BackoutPolicy(backoutThreshold = 1, backoutRequeueQueue = "BOQ", requeueConnectionFactory = "jms/Requeue",
            failureDetails = true)
    private static final class Payroll { }

    @BeforeEach
    void hideAPort(@TempDir Path directory) throws IOException {
        System.setProperty(Privacy.PROPERTY,
                Files.writeString(directory.resolve("privacy.txt"), "hide port LP.PAYROLL").toString());
        LOGGER.addHandler(handler);
    }

    @AfterEach
    void showIt() {
        LOGGER.removeHandler(handler);
        System.clearProperty(Privacy.PROPERTY);
    }

    @Test
    void aLoggedStackTraceHasClassesAndFramesButNoText() {
        EjbMessage.RETRYING.logFailure(FAILURE, "Payroll", 1, "ID:1");

        assertThat(logged()).contains("BSTP0208W", "IllegalStateException", "IOException", "HiddenPortTest.java")
                .doesNotContain("Ana", "Lima");
    }

    @Test
    void aMoveNamesNoTextInTheLogOrOnTheMessage() throws Exception {
        FakeContext context = new FakeContext();
        BackoutInterceptor interceptor = new BackoutInterceptor(context);

        assertThatThrownBy(() -> interceptor.guard(call(1))).isSameAs(FAILURE);
        context.end(Status.STATUS_ROLLEDBACK);
        interceptor.guard(call(2));
        context.end(Status.STATUS_COMMITTED);

        assertThat(logged()).contains("BSTP0205I", Privacy.HIDDEN).doesNotContain("Ana", "Lima");
        assertThat(context.provider.sent).singleElement().asString().contains(Privacy.HIDDEN)
                .doesNotContain("Ana", "Lima");
    }

    private static BeanCall call(int deliveryCount) {
        return new BeanCall(new Payroll(), FakeProvider.message(Map.of("text", "body", "JMSMessageID", "ID:1",
                "JMSDeliveryMode", DeliveryMode.PERSISTENT, "JMSPriority", 4, "JMSExpiration", 0L, "JMSTimestamp", 7L,
                "JMSXDeliveryCount", deliveryCount)), FAILURE);
    }

    private String logged() {
        handler.flush();
        return log.toString(StandardCharsets.UTF_8);
    }
}
