// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestRegistry;
import io.github.backstop.testing.Waits;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts refused logins that no caller waits for: those of IBM's consumer, and those that were given up. */
@Tag("client")
@Tag("adapter")
class IndirectLoginTest extends RefusingSite {
    private static final List<String> NAMES = IntStream.range(0, 4).mapToObj(i -> "IN" + i).toList();

    private final CompletableFuture<Void> changed = new CompletableFuture<>();

    enum Failure { EXCEPTION, ROLLBACK_ONLY, AT_COMMIT, TIMEOUT, NO_TRANSACTION }

    @BeforeEach
    void logIn() {
        site.adapter().setUserName("app");
        site.adapter().setPassword("secret");
    }

    private MqConnections connections() {
        return new MqConnections(ConnectionSettings.of(site.adapter(), null));
    }

    private TestBean failing(String name, Failure failure) {
        TestBean.Handler handler = (message, transaction) -> {
            if (message.getBody(String.class).equals("bad")) {
                Waits.join(changed);
            }
            switch (failure) {
                case EXCEPTION, NO_TRANSACTION -> throw new IllegalStateException("no such customer");
                case ROLLBACK_ONLY -> transaction.setRollbackOnly();
                case AT_COMMIT -> transaction.beforeCompletion(transaction::setRollbackOnly);
                case TIMEOUT -> transaction.timeOut();
            }
        };
        return failure == Failure.NO_TRANSACTION ? TestBean.withoutTransaction(name, handler)
                : TestBean.transacted(name, handler);
    }

    private void sendToEach(boolean topic, String body) throws JMSException {
        try (Connection connection = connections().connection()) {
            Session session = connection.createSession();
            for (String name : NAMES) {
                session.createProducer(topic ? session.createTopic(name) : session.createQueue(name))
                        .send(session.createTextMessage(body));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1, EXCEPTION, false", "3, EXCEPTION, false", "3, ROLLBACK_ONLY, false", "3, NO_TRANSACTION, false",
        "3, AT_COMMIT, false", "3, TIMEOUT, false", "1, EXCEPTION, true", "3, AT_COMMIT, true"})
    void poisonAfterAPasswordChangeCostsAllPortsTwoLogins(String sessions, Failure failure, boolean topic)
            throws Exception {
        site.adapter().setQueueWatchInterval("0"); // a login that is accepted late would let all others go
        site.server().offer(TestRegistry.CLOSED);
        site.queueManager().mqsc("ALTER QMODEL(SYSTEM.DURABLE.MODEL.QUEUE) BOTHRESH(1) BOQNAME(BOQ)");
        List<ListenerPortMXBean> ports = new ArrayList<>();
        boolean clientMoves = !topic || !sessions.equals("1");
        try (AdapterLog log = new AdapterLog()) {
            for (String name : NAMES) {
                site.queueManager().mqsc("DEFINE QLOCAL(" + name + ") BOTHRESH(1) BOQNAME(BOQ)");
                Consumer<BackstopActivationSpec> values = spec -> {
                    spec.setMaximumSessions(sessions);
                    spec.setEngine(clientMoves ? "IBM" : null);
                    spec.setMaximumRetries("5");
                    spec.setRecoveryRetries("1000");
                };
                ports.add(site.start(name, failing(name, failure), topic
                        ? Site.subscription(name, Site.durable(channel + name, name, values))
                        : values.andThen(spec -> spec.setQueueName(name))));
            }
            // IBM's consumer logs in again for a later move, but the port's mover does not
            if (clientMoves) {
                sendToEach(topic, "an earlier one");
                await().until(() -> site.depth("BOQ") == NAMES.size());
            }
            List<String> earlier = ports.stream().map(ListenerPortMXBean::getLastFailedMessageId).toList();
            sendToEach(topic, "bad");
            // a login that was accepted within the last second is not tried again
            await().pollDelay(Duration.ofMillis(1100)).until(() -> true);
            changePassword("the new one");
            changed.complete(null);

            // a slow port may learn of the refusal first, and then only leaves its poison alone
            await().until(() -> ports.stream().allMatch(port -> port.getState().equals("RECOVERING")
                    || log.lines().stream().anyMatch(line -> line.startsWith("BSTP2020W port " + port.getName()))));
            await().until(() -> refused() >= 2 && ports.stream().map(ListenerPortMXBean::getLastFailedMessageId)
                    .noneMatch(earlier::contains));
        } finally {
            changed.complete(null);
        }
        assertRefused(2, 2);

        changePassword("secret");
        ports.get(0).stop();
        await().until(() -> ports.get(0).getState().equals("STOPPED"));
        ports.get(0).start();
        await().until(() -> site.depth("BOQ") == NAMES.size() * (clientMoves ? 2 : 1));
    }

    @Test
    void refusalsThatComeAfterAddressTimeoutAreNotOvertaken() throws Exception {
        site.adapter().setConnectionNameList("127.0.0.1(" + site.queueManager().port() + ")");
        site.adapter().setAddressTimeout("1");
        alterRules("FAILDLAY(3)");
        changePassword("the new one");

        Stream.generate(() -> CompletableFuture.runAsync(() -> await().pollInSameThread().until(() ->
                        MqConnections.isPausedLogin(catchThrowable(connections()::connection))),
                task -> new Thread(task).start())).limit(8).toList().forEach(CompletableFuture::join);

        await().until(() -> refused() >= 2);
        assertRefused(2, 2);
    }
}
