// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static io.github.backstop.ra.inbound.Consumers.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestRegistry;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts refused logins that no caller waits for: those of IBM's consumer, and those that were given up. */
@Tag("client")
@Tag("slow")
class IndirectLoginTest extends RefusingSite {
    private static final List<String> QUEUES = IntStream.range(0, 4).mapToObj(i -> "IN" + i).toList();

    private final CompletableFuture<Void> changed = new CompletableFuture<>();

    enum Failure { EXCEPTION, ROLLBACK_ONLY, NO_TRANSACTION }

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
            changed.join();
            if (failure != Failure.ROLLBACK_ONLY) {
                throw new IllegalStateException("no such customer");
            }
            transaction.setRollbackOnly();
        };
        return failure == Failure.NO_TRANSACTION ? TestBean.withoutTransaction(name, handler)
                : TestBean.transacted(name, handler);
    }

    private void sendToEachQueue() throws JMSException {
        try (Connection connection = connections().connection()) {
            Session session = connection.createSession();
            for (String queue : QUEUES) {
                session.createProducer(session.createQueue(queue)).send(session.createTextMessage("bad"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1, EXCEPTION", "3, EXCEPTION", "3, ROLLBACK_ONLY", "3, NO_TRANSACTION"})
    void poisonAfterAPasswordChangeCostsAllPortsTwoLogins(String sessions, Failure failure) throws Exception {
        site.adapter().setQueueWatchInterval("0"); // a login that is accepted late would let all others go
        site.server().offer(TestRegistry.CLOSED);
        List<ListenerPortMXBean> ports = new ArrayList<>();
        try {
            for (String queue : QUEUES) {
                site.queueManager().mqsc("DEFINE QLOCAL(" + queue + ") BOTHRESH(1) BOQNAME(BOQ)");
                ports.add(site.start(queue, failing(queue, failure), spec -> {
                    spec.setQueueName(queue);
                    spec.setMaximumSessions(sessions);
                    spec.setMaximumRetries("5");
                    spec.setRecoveryRetries("1000");
                }));
            }
            sendToEachQueue();
            changePassword("the new one");
        } finally {
            changed.complete(null);
        }

        soon().until(() -> ports.stream().allMatch(port -> port.getState().equals("RECOVERING")));
        assertRefused(2, 2);
        assertThat(ports).allMatch(port -> !port.getLastFailedMessageId().isEmpty());

        changePassword("secret");
        ports.get(0).stop();
        soon().until(() -> ports.get(0).getState().equals("STOPPED"));
        ports.get(0).start();
        soon().until(() -> site.depth("BOQ") == QUEUES.size());
    }

    @Test
    void refusalsThatComeAfterAddressTimeoutAreNotOvertaken() throws Exception {
        site.adapter().setConnectionNameList("127.0.0.1(" + site.queueManager().port() + ")");
        site.adapter().setAddressTimeout("1");
        alterRules("FAILDLAY(3)");
        changePassword("the new one");

        Stream.generate(() -> CompletableFuture.runAsync(() -> soon().pollInSameThread().until(() ->
                        MqConnections.isPausedLogin(catchThrowable(connections()::connection))),
                task -> new Thread(task).start())).limit(8).toList().forEach(CompletableFuture::join);

        soon().until(() -> refused() >= 2);
        assertRefused(2, 2);
    }
}
