// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Work belongs to the transaction of the thread that does it. */
class EnlistmentTest extends OutboundFixture {

    @Test
    void sessionsOfAKeptConnectionJoinTheirTransactions() throws Exception {
        Connection kept = factory.createConnection();
        for (int call = 1; call <= 4; call++) {
            assertThat(container.openHandles()).isZero();
            container.begin();
            try (Session session = kept.createSession()) {
                send(session, "call " + call);
            }
            commitIfOdd(call);
        }
        assertThat(drain()).containsExactly("call 1", "call 3");
    }

    @ParameterizedTest
    @EnumSource
    void aKeptSessionJoinsEachTransaction(TestContainer.OpenHandle policy) throws Exception {
        container.openHandle = policy;
        Session session = factory.createConnection().createSession();
        MessageProducer producer = session.createProducer(session.createQueue("OUT"));
        for (int call = 1; call <= 4; call++) {
            container.begin();
            producer.send(session.createTextMessage("call " + call));
            commitIfOdd(call);
        }
        producer.send(session.createTextMessage("outside"));
        assertThat(drain()).containsExactly("call 1", "call 3", "outside");
    }

    @Test
    void aSessionThatTheServerDidNotEnlistAtCreationJoinsAtItsNextUse() throws Exception {
        container.begin();
        container.enlists = false;
        Session session = factory.createConnection().createSession();
        container.last().getXAResource(); // as Payara does for each connection of an XA pool
        container.enlists = true;
        send(session, "undone");
        container.rollback();
        assertThat(drain()).isEmpty();
    }

    private void commitIfOdd(int call) throws Exception {
        if (call % 2 == 1) {
            container.commit();
        } else {
            container.rollback();
        }
    }

    @ParameterizedTest
    @EnumSource
    void afterATimeoutWorkFailsUntilTheThreadLeavesTheTransaction(TestContainer.OpenHandle policy) throws Exception {
        container.openHandle = policy;
        send("input");
        container.begin();
        JMSContext context = factory.createContext();
        Queue queue = context.createQueue("OUT");
        JMSConsumer consumer = context.createConsumer(queue);
        Message credit = context.createTextMessage("credit");
        JMSProducer producer = context.createProducer().send(queue, "debit");
        container.timeOut();
        assertThatThrownBy(() -> producer.send(queue, credit))
                .isInstanceOf(TransactionRolledBackRuntimeException.class);
        assertThatThrownBy(consumer::receiveNoWait).isInstanceOf(TransactionRolledBackRuntimeException.class);
        container.rollback();
        producer.send(queue, "later");
        assertThat(drain()).containsExactly("input", "later");
    }

    @Test
    void aSessionFirstUsedAfterTheTimeoutFails() throws Exception {
        Session session = factory.createConnection().createSession();
        container.begin();
        container.timeOut();
        assertThatThrownBy(() -> send(session, "late")).isInstanceOf(TransactionRolledBackException.class);
    }

    @Test
    void withoutARegistryAFailedBranchStillStopsTheSession() throws Exception {
        BackstopManagedConnectionFactory alone = new BackstopManagedConnectionFactory();
        alone.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
        container.begin();
        Session session = ((ConnectionFactory) alone.createConnectionFactory(container)).createConnection()
                .createSession();
        send(session, "debit");
        container.timeOut();
        assertThatThrownBy(() -> send(session, "credit")).isInstanceOf(TransactionRolledBackException.class);
        assertThat(queueManager.queue("OUT").depth()).isZero();
    }

    @Test
    void noSendSlipsPastAConcurrentTimeout() throws Exception {
        for (int round = 0; round < 20; round++) {
            container.begin();
            try (JMSContext context = factory.createContext()) {
                Queue queue = context.createQueue("OUT");
                CountDownLatch sending = new CountDownLatch(2);
                FutureTask<Void> application = inBackground(() -> {
                    while (true) {
                        context.createProducer().send(queue, "never");
                        sending.countDown();
                    }
                });
                assertThat(sending.await(30, TimeUnit.SECONDS)).isTrue();
                container.timeOut();
                assertThatThrownBy(() -> application.get(30, TimeUnit.SECONDS))
                        .hasCauseInstanceOf(TransactionRolledBackRuntimeException.class);
            }
            container.rollback();
        }
        assertThat(drain()).isEmpty();
    }

    @Test
    void aPoolWithoutTransactionSupportSendsAtOnce() throws Exception {
        container.enlists = false;
        container.begin();
        send("before");
        container.timeOut();
        send("after");
        container.rollback();
        assertThat(drain()).containsExactly("before", "after");
        assertThat(container.allocations).isEqualTo(3);
    }

    @Test
    void aConnectionAndItsSessionCostOneAllocationInATransaction() throws Exception {
        send("first use");
        container.allocations = 0;
        container.begin();
        try (Connection connection = factory.createConnection()) {
            send(connection.createSession(), "one");
        }
        container.commit();
        assertThat(container.allocations).isEqualTo(1);
    }

    @Test
    void aHandleCanBeAssociatedWithAnotherConnection() throws Exception {
        List<Object> leases = new ArrayList<>();
        ConnectionFactory recording = (ConnectionFactory) managed.createConnectionFactory((definition, request) -> {
            leases.add(container.allocateConnection(definition, request));
            return leases.get(leases.size() - 1);
        });
        JMSContext context = recording.createContext();
        JMSProducer producer = context.createProducer();
        container.begin();
        send("one");
        container.last().associateConnection(leases.get(0));
        producer.send(context.createQueue("OUT"), "two");
        container.rollback();
        assertThat(leases).hasSize(1);
        assertThat(drain()).isEmpty();
    }
}
