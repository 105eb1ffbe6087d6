// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With retryFor, a durable subscriber's port moves publications itself, so it can also move one at once. */
@Tag("client")
class SubscriberRejectionTest {
    private static final String PORT = "port";

    private final Site site = new Site("""
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(OTHER)
            DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) DEFSOPT(SHARED) SHARE BOQNAME(BOQ)
            DEFINE TOPIC(NEWS) TOPICSTR('news') MDURMDL(MODEL)""");
    private final List<String> processed = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        site.close();
    }

    private TestBean bean(String target) {
        return TestBean.transacted("bean", (message, transaction) -> {
            String body = message.getBody(String.class);
            if (body.startsWith("reject")) {
                Ports.port(PORT).rejectMessage(message.getJMSMessageID(), target, "no such product");
            } else {
                processed.add(String.valueOf(Integer.parseInt(body)));
            }
        });
    }

    private static Consumer<BackstopActivationSpec> subscriber(int sessions) {
        return Site.durable("shop", "news", spec -> {
            spec.setProfile("production");
            spec.setMaximumSessions(String.valueOf(sessions));
            spec.setPoisonExceptions(NumberFormatException.class.getName());
        });
    }

    @ParameterizedTest
    @CsvSource({"bad, 1, '', BOQ", "bad, 4, '', BOQ", "reject, 1, '', BOQ", "reject, 4, '', BOQ",
        "reject, 1, OTHER, OTHER"})
    void aBadPublicationIsMovedAfterOneDelivery(String bad, int sessions, String target, String place)
            throws Exception {
        TestBean bean = bean(target);
        ListenerPortMXBean port = site.subscribe(PORT, bean, "news", subscriber(sessions));

        site.publish("news", bad + " a", "1", bad + " b", bad + " c", "2", "3", bad + " d");

        await().until(() -> site.queue(place).isSettledAt(4) && port.getCommitted() == 3);
        assertThat(site.bodies(place)).containsExactlyInAnyOrder(bad + " a", bad + " b", bad + " c", bad + " d");
        assertThat(bean.bodies()).hasSize(7);
        assertThat(sessions == 1 ? processed : processed.stream().sorted().toList()).containsExactly("1", "2", "3");
        assertThat(port.getOutages()).isZero();
    }

    @Test
    void poisonExceptionsAreRefusedWithoutRetryFor() {
        assertThatThrownBy(() -> site.subscribe(PORT, bean(""), "news",
                subscriber(1).andThen(spec -> spec.setRetryFor("0"))))
                .hasMessageContainingAll("poisonExceptions", "retryFor");
    }

    @Test
    void soTheProfileDoesNotLeaveRetryForOut() throws Exception {
        site.queueManager().mqsc("ALTER QMODEL(MODEL) BOTHRESH(3)");

        ListenerPortMXBean port = site.activate(PORT, bean(""), Site.subscription("news", subscriber(1)));

        await().until(() -> port.getStoppedBy().equals("CONFIGURATION") || port.getState().equals("STARTED"));
        assertThat(port.getReason()).contains("retryFor", "BOTHRESH(0)");
    }
}
