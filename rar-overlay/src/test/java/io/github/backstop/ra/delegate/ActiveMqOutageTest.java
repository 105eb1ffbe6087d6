// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What outage detection and the failure record do behind a wrapped adapter. */
@Tag("slow")
class ActiveMqOutageTest extends ActiveMqFixture {
    private final List<String> processed = new CopyOnWriteArrayList<>();
    private volatile boolean down;
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
        String body = message.getBody(String.class);
        if (down) {
            throw new IllegalStateException(new ConnectException());
        } else if (body.equals("bad")) {
            throw new ArithmeticException("no price");
        }
        processed.add(body);
    });

    private ListenerPortMXBean start(Consumer<BackstopActivationSpec> more) throws Exception {
        activate("port", bean, spec -> {
            spec.setDelegateActivationProperties("maximumRedeliveries=-1; initialRedeliveryDelay=1");
            spec.setBackoutThreshold("2");
            spec.setDiscardMessage("true");
            spec.setMaximumRetries("3");
            more.accept(spec);
        });
        return Ports.port("port");
    }

    @Test
    void anOutageCountsForNothingAndPoisonStillReachesItsThreshold() throws Exception {
        down = true;
        ListenerPortMXBean port = start(spec -> {
            spec.setOutageDetection("true");
            spec.setMaximumSessions("3");
        });
        send("port", List.of("one", "two", "bad", "three"));
        for (int attempt = 0; attempt < 5; attempt++) {
            await().until(() -> !port.getNextAttempt().isEmpty());
            long before = port.getRolledBack();
            port.tryNow("test");
            await().until(() -> port.getRolledBack() > before);
        }
        await().until(() -> !port.getNextAttempt().isEmpty());
        down = false;
        port.tryNow("test");

        await().until(() -> depth("port") == 0 && port.getMoved() == 1);
        assertThat(processed).containsExactlyInAnyOrder("one", "two", "three");
        assertThat(port.getLastMove()).contains("no price");
    }

    @Test
    void withRetryForThePortWaitsAtAMessageAndMovesItWhenItsTimeIsUp() throws Exception {
        down = true;
        ListenerPortMXBean port = start(spec -> {
            spec.setRetryFor("1");
            spec.setRedeliveryDelay("400");
            spec.setMaximumRedeliveryDelay("400");
            spec.setBackoutThreshold(null);
            spec.setMaximumRetries(null);
        });
        send("port", List.of("one", "bad", "two"));
        await().until(() -> port.getRolledBack() > 4);
        assertThat(port.getMoved()).as("moves for a known outage cause").isZero();

        down = false;

        await().until(() -> depth("port") == 0 && port.getMoved() == 1);
        assertThat(processed).containsExactly("one", "two");
        assertThat(port.getLastMove()).contains("retryFor", "no price");
    }

    @Test
    void aListedPoisonExceptionMovesAtTheFirstFailure() throws Exception {
        ListenerPortMXBean port = start(spec -> spec.setPoisonExceptions("java.lang.ArithmeticException"));
        send("port", List.of("bad", "good"));
        await().until(() -> depth("port") == 0 && port.getMoved() == 1);
        assertThat(bean.bodies()).containsExactlyInAnyOrder("bad", "good");
    }

    @Test
    void theCauseOfAMoveSurvivesAStop() throws Exception {
        ListenerPortMXBean port = start(spec -> spec.setMaximumRetries("2"));
        send("port", List.of("bad"));
        await().until(() -> port.getState().equals("STOPPED") && port.getStoppedBy().equals("POISON"));
        port.start();
        await().untilAsserted(() -> assertThat(port.getLastMove()).contains("no price"));
    }

    @Test
    void aLimitOfTheProviderIsRefused() throws Exception {
        ListenerPortMXBean port = start(spec -> {
            spec.setOutageDetection("true");
            spec.setDelegateActivationProperties(null);
        });
        await().untilAsserted(() -> assertThat(port.getReason()).contains("outageDetection", "maximumRedeliveries=-1"));
    }

    @Test
    void aNonDurableSubscriptionIsRefused() throws Exception {
        ListenerPortMXBean port = start(spec -> {
            spec.setOutageDetection("true");
            spec.setDestinationType("jakarta.jms.Topic");
        });
        await().untilAsserted(() -> assertThat(port.getReason()).contains("outageDetection", "non-durable"));
    }
}
