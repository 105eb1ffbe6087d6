// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.ra.outbound.OldBean.Action;
import jakarta.jms.Connection;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.TransactionRolledBackException;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives the same random calls to a bean on the adapter, and to a twin on IBM's plain factory. The twin has one
 * transacted session, which commits and rolls back where docs/reference/sending.md says that the bean's work does.
 */
final class BeanLife implements AutoCloseable {
    /** What the bean keeps between messages. Closing one also ends what it has created. */
    enum Kept { CONNECTION, SESSION, PRODUCER, CONSUMER, TEMPORARY }

    private final OutboundFixture site;
    private final Random random;
    private final Set<Kept> kept;
    private final boolean transacted;
    private final Connection plain;
    private final Session twinSession;
    private final Session observer;
    private final OldBean bean;
    private final OldBean twin;
    private Connection connection;
    private Session session;
    private boolean global;
    private boolean uncommitted;
    private boolean everCompleted;
    /** A call has thrown since the last send or receive, so a close is the bean's way to roll back. */
    private boolean interrupted;

    BeanLife(OutboundFixture site, boolean transacted, Set<Kept> kept, Random random) throws JMSException {
        this.site = site;
        this.random = random;
        this.kept = kept;
        this.transacted = transacted;
        site.queueManager.mqsc("DEFINE QLOCAL(TWIN) REPLACE");
        MQConnectionFactory ibm = new MQConnectionFactory();
        ibm.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        ibm.setConnectionNameList("127.0.0.1(" + site.queueManager.port() + ")");
        plain = ibm.createConnection();
        plain.start();
        twinSession = plain.createSession(Session.SESSION_TRANSACTED);
        observer = plain.createSession();
        boolean anonymous = random.nextBoolean();
        bean = new OldBean(this::session, "OUT", anonymous);
        twin = new OldBean(() -> twinSession, "TWIN", anonymous);
    }

    private Session session() throws JMSException {
        if (connection == null) {
            connection = site.factory.createConnection();
            connection.start();
        }
        if (session == null) {
            session = connection.createSession(transacted, Session.AUTO_ACKNOWLEDGE);
        }
        return session;
    }

    void postConstruct() throws Exception {
        perform(Action.values()[random.nextInt(Action.GET.ordinal())]);
        perform(Action.GET);
        closeAllBut(kept);
    }

    void onMessage() throws Exception {
        global = !uncommitted && random.nextInt(3) > 0;
        if (global) {
            site.container.begin();
        }
        assertThat(session().getTransacted()).isEqualTo(global || transacted);
        Stream<Action> calls = Stream.generate(this::anyAction).limit(1 + random.nextInt(5));
        // receives come first in an XA branch, because it does not see its own sends as the twin's session does
        for (Action action : (global ? calls.sorted() : calls).toList()) {
            perform(action);
        }
        if (random.nextBoolean()) {
            endSessionsTransaction(random.nextBoolean());
        }
        closeAllBut(kept);
        if (global) {
            endGlobalTransaction(random.nextInt(3) > 0);
        }
        if (random.nextInt(4) == 0) {
            site.container.evictIdle();
        }
    }

    private Action anyAction() {
        int first = random.nextBoolean() ? 0 : Action.RECEIVE.ordinal();
        return Action.values()[random.nextInt(first, Action.values().length)];
    }

    private void perform(Action action) throws Exception {
        int number = random.nextInt(1000);
        String seen = twin.perform(action, number);
        assertThat(bean.perform(action, number)).as("%s, global=%s", action, global).isEqualTo(seen);
        if (!global && !transacted) {
            twinSession.commit();
        } else if (!global && action.compareTo(Action.RECEIVE) >= 0 && !seen.isEmpty()) {
            uncommitted = true;
            interrupted = false;
        } else if (action == Action.SET_PRIORITY && !seen.isEmpty()) {
            interrupted = true;
        }
    }

    private void endSessionsTransaction(boolean commit) throws JMSException {
        if (global || !transacted) {
            assertThatThrownBy(() -> end(session, commit))
                    .isInstanceOf(global ? TransactionInProgressException.class : IllegalStateException.class);
        } else {
            end(session, commit);
            end(twinSession, commit);
            uncommitted = false;
            everCompleted = true;
        }
    }

    private void endGlobalTransaction(boolean commit) throws Exception {
        if (commit) {
            site.container.commit();
        } else {
            site.container.rollback();
        }
        end(twinSession, commit);
        global = false;
    }

    private static void end(Session session, boolean commit) throws JMSException {
        if (commit) {
            session.commit();
        } else {
            session.rollback();
        }
    }

    private void closeAllBut(Set<Kept> staying) throws JMSException {
        boolean keepsConnection = staying.contains(Kept.CONNECTION);
        boolean keepsSession = keepsConnection && staying.contains(Kept.SESSION);
        for (OldBean one : List.of(bean, twin)) {
            if (!keepsSession || !staying.contains(Kept.PRODUCER)) {
                one.closeProducer();
            }
            if (!keepsSession || !staying.contains(Kept.CONSUMER)) {
                one.closeConsumer();
            }
            if (!keepsConnection || !staying.contains(Kept.TEMPORARY)) {
                one.deleteTemporary();
            }
        }
        if (!keepsSession && session != null) {
            if (uncommitted && !everCompleted && !interrupted) {
                assertThatThrownBy(session::close).isInstanceOf(TransactionRolledBackException.class);
            }
            session.close();
            session = null;
            everCompleted = false;
            if (uncommitted) {
                twinSession.rollback();
                uncommitted = false;
            }
        }
        if (!keepsConnection && connection != null) {
            connection.close();
            connection = null;
        }
    }

    void assertSameMessagesAreCommitted() throws JMSException {
        assertThat(committed("OUT")).isEqualTo(committed("TWIN"));
    }

    private List<String> committed(String queue) throws JMSException {
        List<String> found = new ArrayList<>();
        try (QueueBrowser browser = observer.createBrowser(observer.createQueue(queue))) {
            for (Enumeration<?> messages = browser.getEnumeration(); messages.hasMoreElements();) {
                found.add(OldBean.describe((Message) messages.nextElement()));
            }
        }
        return found;
    }

    /** Frees what the twin's lifelong session has collected. */
    void closeTwin() throws JMSException {
        plain.close();
    }

    @Override
    public void close() throws JMSException {
        try (plain) {
            closeAllBut(Set.of());
        }
    }
}
