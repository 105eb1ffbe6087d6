// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.Ports;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jms.core.JmsTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;
import org.springframework.jms.support.JmsUtils;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A listener sends one message in the container's database transaction, and a callback sends another after it. */
class SendAfterCommitTest {

    private enum Callback {
        AFTER_COMMIT,
        /** Where a {@code @TransactionalEventListener} runs. */
        AFTER_COMPLETION,
        /** The same, after a callback with a higher precedence has used the template. */
        AFTER_ANOTHER
    }

    private record OpensSession(JmsTemplate template) implements TransactionSynchronization {
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCommit() {
            template.execute(Session::getTransacted);
        }
    }

    static final class Sender implements TransactionSynchronization {
        private final Site site;
        private final String queue;
        private final Callback callback;
        private final JmsTemplate template;
        private volatile List<String> readableAfterTheSend;

        private Sender(Site site, String queue, Callback callback, JmsTemplate template) {
            this.site = site;
            this.queue = queue;
            this.callback = callback;
            this.template = template;
        }

        public void receive(String text) {
            template.convertAndSend(queue + ".OUT", "first");
            TransactionSynchronizationManager.registerSynchronization(this);
            if (callback == Callback.AFTER_ANOTHER) {
                TransactionSynchronizationManager.registerSynchronization(new OpensSession(template));
            }
        }

        @Override
        public void afterCommit() {
            if (callback == Callback.AFTER_COMMIT) {
                sendSecond();
            }
        }

        @Override
        public void afterCompletion(int status) {
            if (callback != Callback.AFTER_COMMIT) {
                sendSecond();
            }
        }

        private void sendSecond() {
            template.convertAndSend(queue + ".OUT", "second");
            try (JMSContext reader = site.client()) {
                readableAfterTheSend = Site.browse(reader, queue + ".OUT");
            } catch (JMSException e) {
                throw JmsUtils.convertJmsAccessException(e);
            }
        }
    }

    @Test
    void theCallbacksMessageArrivesAndDoesNotOvertakeTheListeners() throws Exception {
        try (Site site = Site.with()) {
            site.start(Site.NOT_CONSERVATIVE, Object.class);
            List<Sender> senders = new ArrayList<>();
            for (Callback callback : Callback.values()) {
                for (boolean transacted : List.of(false, true)) {
                    senders.add(start(site, callback, transacted, false));
                    senders.add(start(site, callback, transacted, true));
                }
            }
            for (Sender sender : senders) {
                await(sender.queue).until(() -> sender.readableAfterTheSend != null);
                assertThat(Ports.exists(sender.queue)).isTrue();
            }
            site.application.close();
            SoftAssertions all = new SoftAssertions();
            for (Sender sender : senders) {
                all.assertThat(sender.readableAfterTheSend).as("order on " + sender.queue).startsWith("first");
                all.assertThat(site.onceEmpty(sender.queue, sender.queue + ".OUT")).as("replies on " + sender.queue)
                        .containsExactly("first", "second");
            }
            all.assertAll();
        }
    }

    private static Sender start(Site site, Callback callback, boolean transacted, boolean cached) {
        String queue = callback + (transacted ? ".TRANSACTED" : ".PLAIN") + (cached ? ".CACHED" : "");
        site.queueManager.mqsc(Site.queues(queue));
        site.send(queue, "order");
        ConnectionFactory connections = site.application.getBean(ConnectionFactory.class);
        JmsTemplate template = new JmsTemplate(connections);
        template.setSessionTransacted(transacted);
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:");
        Sender sender = new Sender(site, queue, callback, template);
        site.listen(queue, sender, Site.containers(connections, factory -> {
            factory.setTransactionManager(new JdbcTransactionManager(database));
            factory.setCacheLevel(cached ? DefaultMessageListenerContainer.CACHE_CONSUMER
                    : DefaultMessageListenerContainer.CACHE_NONE);
        }));
        return sender;
    }
}
