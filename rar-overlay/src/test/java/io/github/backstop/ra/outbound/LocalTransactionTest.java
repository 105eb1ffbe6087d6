// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.AdapterLog;
import jakarta.jms.Connection;
import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Transacted sessions outside the server's transactions. */
class LocalTransactionTest extends OutboundFixture {
    private final AdapterLog log = new AdapterLog();
    private final ClassLoader original = Thread.currentThread().getContextClassLoader();
    private Connection connection;

    @BeforeEach
    void connect(TestInfo test) throws JMSException {
        enter(test.getTestMethod().orElseThrow().getName() + test.getDisplayName());
        connection = factory.createConnection();
        connection.start();
    }

    private void enter(String application) {
        Thread.currentThread().setContextClassLoader(new URLClassLoader(application, new URL[0], original));
    }

    @AfterEach
    void leave() {
        Thread.currentThread().setContextClassLoader(original);
        log.close();
    }

    private void allowSeveralSessions() throws JMSException {
        managed.setApplicationSessions("websphere");
        connection = factory.createConnection();
    }

    private Session transacted() throws JMSException {
        return connection.createSession(true, 0);
    }

    private static Message receive(Session session) throws JMSException {
        try (MessageConsumer consumer = session.createConsumer(session.createQueue("OUT"))) {
            return consumer.receiveNoWait();
        }
    }

    private List<String> logged(String id) {
        return log.lines().stream().filter(line -> line.startsWith(id)).toList();
    }

    @Test
    void onlyCommittedSendsArrive() throws Exception {
        try (Session session = transacted()) {
            assertThat(session.getTransacted()).isTrue();
            assertThat(session.getAcknowledgeMode()).isEqualTo(Session.SESSION_TRANSACTED);
            send(session, "rolled back");
            session.rollback();
            send(session, "committed");
            session.commit();
            send(session, "abandoned");
        }
        try (Session next = transacted()) {
            next.commit();
        }

        assertThat(drain()).containsExactly("committed");
        assertThat(logged("BSTP2502W")).hasSize(1);
    }

    @Test
    void aReceivedMessageReturnsUnlessItIsCommitted() throws Exception {
        send("order");
        assertThat(receive(transacted())).isNotNull();
        assertThatThrownBy(connection::close).isInstanceOf(TransactionRolledBackException.class);

        try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            var consumer = context.createConsumer(context.createQueue("OUT"));
            assertThat(consumer.receiveNoWait().getIntProperty("JMSXDeliveryCount")).isEqualTo(2);
            context.rollback();
            assertThat(consumer.receiveBodyNoWait(String.class)).isEqualTo("order");
            context.commit();
        }
        assertThat(drain()).isEmpty();
    }

    @Test
    void aConnectionHasSeveralSessionsAndClosesThemAll() throws Exception {
        allowSeveralSessions();
        Session first = transacted();
        Session second = transacted();
        Session plain = connection.createSession();
        send(first, "first");
        send(second, "second");
        send(plain, "plain");
        second.commit();
        assertThatThrownBy(plain::commit).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(connection::close).isInstanceOf(TransactionRolledBackException.class);

        assertThat(container.openHandles()).isZero();
        assertThat(drain()).containsExactlyInAnyOrder("second", "plain");
    }

    @Test
    void sessionsThatShareAPooledConnectionDoNotCommitForEachOther() throws Exception {
        allowSeveralSessions();
        container.begin();
        Session first = transacted();
        Session second = transacted();
        container.commit();
        assertThat(container.size()).isOne();

        send(first, "first");
        send(second, "second");
        second.commit();
        first.rollback();
        assertThat(drain()).containsExactly("second");
    }

    @ParameterizedTest
    @EnumSource(TestContainer.OpenHandle.class)
    void aKeptSessionJoinsGlobalTransactionsAndHasItsOwnBetweenThem(TestContainer.OpenHandle server) throws Exception {
        container.openHandle = server;
        Session session = transacted();
        container.begin();
        send(session, "global");
        assertThatThrownBy(session::commit).isInstanceOf(TransactionInProgressException.class);
        try (JMSContext context = factory.createContext()) {
            assertThatThrownBy(context::commit).isInstanceOf(IllegalStateRuntimeException.class);
        }
        container.commit();

        send(session, "rolled back");
        session.rollback();
        send(session, "local");
        session.commit();
        assertThat(drain()).containsExactly("global", "local");
    }

    @Test
    void uncommittedWorkKeepsASessionOutOfAGlobalTransaction() throws Exception {
        Session session = transacted();
        send(session, "local");
        container.begin();
        assertThatThrownBy(() -> send(session, "refused")).hasMessageContaining("commit or roll back the session");
        session.commit();
        send(session, "global");
        container.rollback();

        assertThat(drain()).containsExactly("local");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void halfATransactionIsNeverCommitted(boolean connectionBreaks) throws Exception {
        Session session = transacted();
        session.commit();
        send(session, "debit");
        if (connectionBreaks) {
            wire.cut();
            await().until(() -> container.errorEvents.get() > 0);
        } else {
            container.last().cleanup(); // as Liberty does at the end of a method
        }
        send(session, "credit");

        assertThatThrownBy(session::commit).isInstanceOf(TransactionRolledBackException.class);
        send(session, "next");
        session.commit();
        await().until(() -> queueManager.queue("OUT").depth() == 1);
        assertThat(drain()).containsExactly("next");
    }

    @Test
    void codeThatNeverCommitsLearnsOfItWhenItClosesAndIsLoggedOnce() throws Exception {
        for (String application : List.of("shop", "shop", "billing")) {
            enter(application);
            Session session = transacted();
            send(session, application);
            assertThatThrownBy(session::close).isInstanceOf(TransactionRolledBackException.class)
                    .hasMessageContaining("transacted=false");
            session.close();
        }
        JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED);
        context.createProducer().send(context.createQueue("OUT"), "forgotten");
        assertThatThrownBy(context::close).isInstanceOf(TransactionRolledBackRuntimeException.class);

        assertThat(container.openHandles()).isZero();
        assertThat(drain()).isEmpty();
        assertThat(logged("BSTP2502W")).extracting(line -> line.substring(10, line.indexOf(':')))
                .containsExactly("application shop", "application billing");
    }

    @Test
    void aSessionThatIsNeverCommittedOrClosedThrowsOnceItsWorkIsGone() throws Exception {
        Session session = transacted();
        send(session, "first call");
        container.last().cleanup(); // as Liberty does at the end of a method

        assertThatThrownBy(() -> send(session, "second call")).isInstanceOf(TransactionRolledBackException.class);
    }

    @Test
    void aSessionWithoutWorkOfItsOwnClosesQuietly() throws Exception {
        container.begin();
        try (Session session = transacted()) {
            send(session, "global");
        }
        container.commit();
        try (Session session = transacted()) {
            assertThat(session.createConsumer(session.createQueue("OUT"), "missing = 1").receiveNoWait()).isNull();
        }

        assertThat(drain()).containsExactly("global");
        assertThat(logged("BSTP2502W")).isEmpty();
    }

    @Test
    void anInvalidValueIsRefusedWithTheAllowedOnes() {
        managed.setApplicationSessions("lenient");

        assertThatThrownBy(factory::createConnection).hasMessageContainingAll("applicationSessions", "WEBSPHERE");
        assertThatThrownBy(factory::createContext).hasMessageContaining("applicationSessions");
    }
}
