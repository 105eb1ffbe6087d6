// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestRegistry;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bean replies on a transacted session that does not join the delivery's transaction. */
@Tag("client")
class TransactedReplyTest {
    private final Site site = new Site(ReplyingSite.QUEUES);
    private ConnectionFactory factory;
    private JMSContext kept;

    @BeforeEach
    void connect() throws ResourceException {
        BackstopManagedConnectionFactory managed = new BackstopManagedConnectionFactory();
        managed.setResourceAdapter(site.adapter());
        factory = (ConnectionFactory) managed.createConnectionFactory();
        kept = factory.createContext(JMSContext.SESSION_TRANSACTED);
    }

    @AfterEach
    void close() {
        try (site) {
            kept.close();
        }
    }

    private void reply(Message request) throws JMSException {
        kept.createProducer().send(kept.createQueue("OUT"), request.getBody(String.class));
    }

    private ListenerPortMXBean start(boolean containerTransaction, TestBean.Handler handler) throws ResourceException {
        return site.start("port", containerTransaction ? TestBean.transacted("bean", handler)
                : TestBean.withoutTransaction("bean", handler), spec -> { });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBeanThatCommitsRepliesOnce(boolean containerTransaction) throws Exception {
        ListenerPortMXBean port = start(containerTransaction, (request, transaction) -> {
            reply(request);
            kept.commit();
        });
        site.send("first", "second");

        await().until(() -> port.getCommitted() == 2);
        assertThat(site.bodies("OUT")).containsExactly("first", "second");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBeanThatNeverCommitsKeepsItsRequestAndThePortSaysWhy(boolean containerTransaction) throws Exception {
        assertKeepsItsRequest(start(containerTransaction, (request, transaction) -> reply(request)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void soDoesOneThatIgnoresTheExceptionOfItsClose(boolean containerTransaction) throws Exception {
        assertKeepsItsRequest(start(containerTransaction, (request, transaction) -> replyAndClose(false)));
    }

    @Test
    void aBeanMayWithdrawItsReplyByARollback() throws Exception {
        ListenerPortMXBean port = start(false, (request, transaction) -> replyAndClose(true));
        site.send("order");

        await().until(() -> port.getCommitted() == 1);
        assertThat(site.depth("OUT")).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBeanThatGivesUpAfterAFailedSendRepliesOnce(boolean containerTransaction) throws Exception {
        ListenerPortMXBean port = startWithRetries(containerTransaction, (request, transaction) -> {
            try {
                sendParts(context -> context.createProducer().send(context.createQueue("MISSING"), "part 2"));
            } catch (JMSRuntimeException e) {
                assertThat(e.getSuppressed()).as("exceptions of the close").isEmpty();
                refuse();
            }
        });

        site.awaitEmpty("Q1");
        await().until(() -> port.getCommitted() == 1);
        assertThat(site.bodies("OUT")).containsExactly("refused");
    }

    /** Nothing shows that the bean has meant to give up, so its request is kept on the backout queue. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void soDoesOneThatGivesUpForAReasonOfItsOwn(boolean containerTransaction) throws Exception {
        ListenerPortMXBean port = startWithRetries(containerTransaction, (request, transaction) -> {
            try {
                sendParts(context -> Integer.parseInt("no amount"));
            } catch (NumberFormatException e) {
                refuse();
            }
        });

        assertMovedWithReplies(1);
        assertThat(port.getLastFailure()).contains("never committed");
    }

    @Test
    void aBeanThatAlsoThrowsGetsItsRetries() throws Exception {
        startWithRetries(false, (request, transaction) -> {
            refuse();
            sendParts(context -> Integer.parseInt("no amount"));
        });

        assertMovedWithReplies(3);
    }

    @Test
    void soDoesOneThatAsksForARollback() throws Exception {
        site.server().offer(TestRegistry.OPEN);
        startWithRetries(true, (request, transaction) -> {
            refuse();
            replyAndClose(false);
            transaction.setRollbackOnly();
        });

        assertMovedWithReplies(3);
    }

    @Test
    void aFailedCallExcusesNoLaterSend() throws Exception {
        assertKeepsItsRequest(start(false, (request, transaction) -> sendParts(context -> {
            assertThatThrownBy(() -> context.createConsumer(context.createQueue("MISSING")))
                    .isInstanceOf(JMSRuntimeException.class);
            context.createProducer().send(context.createQueue("OUT"), "part 2");
        })));
    }

    private ListenerPortMXBean startWithRetries(boolean containerTransaction, TestBean.Handler handler)
            throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(3)");
        site.send("order");
        return site.start("port", containerTransaction ? TestBean.transacted("bean", handler)
                : TestBean.withoutTransaction("bean", handler), spec -> spec.setMaximumRetries("5"));
    }

    private void sendParts(Consumer<JMSContext> secondPart) {
        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            context.createProducer().send(context.createQueue("OUT"), "part 1");
            secondPart.accept(context);
        }
    }

    private void refuse() {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("OUT"), "refused");
        }
    }

    private void assertMovedWithReplies(int replies) throws JMSException {
        await().until(() -> site.queue("BOQ").isSettledAt(1));
        assertThat(site.bodies("OUT")).hasSize(replies).containsOnly("refused");
    }

    private void replyAndClose(boolean rollsBack) throws JMSException {
        Connection connection = factory.createConnection();
        Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
        session.createProducer(session.createQueue("OUT")).send(session.createTextMessage("reply"));
        if (rollsBack) {
            session.rollback();
        }
        try {
            connection.close();
        } catch (JMSException ignored) {
            // as most beans do
        }
    }

    private void assertKeepsItsRequest(ListenerPortMXBean port) throws Exception {
        site.send("order");

        await().until(() -> port.getState().equals("STOPPED") || port.getCommitted() > 0);
        assertThat(port.getCommitted()).isZero();
        assertThat(port.getLastFailure()).contains("never committed");
        await().untilAsserted(() -> assertThat(site.bodies("Q1")).containsExactly("order"));
        assertThat(site.depth("OUT")).as("also uncommitted replies").isZero();
    }
}
