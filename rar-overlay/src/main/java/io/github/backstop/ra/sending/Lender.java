// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.sending;

import com.ibm.mq.jakarta.jms.MQDestination;
import io.github.backstop.platform.WildFlyResources;
import io.github.backstop.ra.support.ContextLoader;
import io.github.backstop.ra.support.OwnThreads;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * The resource of a port's session, which gives each delivery a {@link Loan}. A timeout thread can end the branch at
 * any moment, so a send and the end of the branch exclude each other.
 */
public final class Lender implements XAResource {

    /** How long reply queues stay open. After that a cluster balances again, and an idle port holds none. */
    public static final Duration KEEPS_QUEUES = Duration.ofSeconds(1);
    private static final int MOST_KEPT = 16;

    private final XAResource resource;
    private final Session session;
    private final LendingConnection connection;
    private final ReentrantLock lock = new ReentrantLock(true);
    // written under lock
    private final ProducerCache producers = new ProducerCache(MOST_KEPT);
    private volatile Loan loan; // null between deliveries
    private volatile boolean keeps;

    private volatile boolean expired;
    private volatile boolean askedToPrepare;
    private volatile Supplier<Runnable> beforeRollback; // null unless the present delivery has one

    public Lender(XAResource resource, Session session, LendingConnection connection) {
        this.resource = resource;
        this.session = session;
        this.connection = connection;
    }

    /** Begins a delivery on this thread. Its branch starts afterwards. */
    public Loan lend() {
        return exclusively(() -> {
            loan = new Loan(this);
            return loan;
        });
    }

    Session session() {
        return session;
    }

    LendingConnection connection() {
        return connection;
    }

    <T, E extends Exception> T exclusively(ContextLoader.Call<T, E> call) throws E {
        lock.lock();
        try {
            return call.call();
        } finally {
            lock.unlock();
        }
    }

    // ---- reply queues

    ClientProducer open(Destination destination) throws JMSException {
        return destination instanceof MQDestination queue && connection.owns(queue)
                ? connection.verified().producer(session, queue, producers) : producers.borrow(session, destination);
    }

    void returned() {
        loan = null;
        beforeRollback = null;
        if (expired) {
            closeQueues();
        } else if (!keeps && !producers.isEmpty()) {
            keeps = true;
            connection.time().schedule(KEEPS_QUEUES, this::expire);
        }
    }

    private void expire() {
        expired = true;
        if (loan == null) { // otherwise the delivery closes them when it ends
            OwnThreads.start("close", connection.port(), () -> exclusively(() -> {
                if (loan == null && expired) {
                    closeQueues();
                }
                return null;
            }));
        }
    }

    /** Whether earlier deliveries have left queues open. */
    public boolean keepsQueues() {
        return keeps;
    }

    /** For a delivery that is about to wait for its message. */
    public void closeQueues() {
        exclusively(() -> {
            producers.clear();
            keeps = false;
            expired = false;
            return null;
        });
    }

    // ---- the branch

    /** Whether any transaction of this session has had a second resource. */
    public boolean wasAskedToPrepare() {
        return askedToPrepare;
    }

    /**
     * Runs the action if the present delivery is rolled back, while its message is still locked. What it returns runs
     * after the rollback, also if that fails.
     */
    public void beforeRollback(Supplier<Runnable> action) {
        beforeRollback = action;
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        exclusively(() -> {
            resource.start(xid, flags);
            if (loan != null) {
                loan.started(xid);
            }
            return null;
        });
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        deactivate(xid);
        resource.end(xid, flags);
    }

    /** Waits for a send in progress. Returns the branch's loan, or null if its delivery is over. */
    private Loan deactivate(Xid xid) {
        return exclusively(() -> {
            if (loan == null || !loan.isInTransactionOf(xid)) {
                return null;
            }
            loan.suspended();
            return loan;
        });
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        askedToPrepare = true;
        Loan ending = deactivate(xid);
        try {
            return resource.prepare(xid);
        } catch (XAException e) {
            throw refused(ending, e);
        }
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        Loan ending = deactivate(xid);
        try {
            resource.commit(xid, onePhase);
        } catch (XAException e) {
            throw refused(ending, e);
        } finally {
            completed(ending);
        }
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        Supplier<Runnable> first = beforeRollback;
        Runnable last = () -> { };
        Loan ending = deactivate(xid);
        try {
            if (ending != null && first != null) {
                last = first.get();
            }
            resource.rollback(xid);
        } finally {
            last.run();
            completed(ending);
        }
    }

    private static XAException refused(Loan ending, XAException failure) {
        if (ending != null && failure.errorCode == XAException.XA_RBROLLBACK) {
            ending.refused();
        }
        return failure;
    }

    private static void completed(Loan ending) {
        if (ending != null) {
            ending.completed();
        }
    }

    @Override
    public boolean isSameRM(XAResource other) throws XAException {
        Loan present = loan;
        if (WildFlyResources.unwrap(other) instanceof Loan.Joiner joiner) {
            return present != null && joiner.joins(present);
        }
        return other instanceof Lender ? other == this : resource.isSameRM(other);
    }

    @Override
    public void forget(Xid xid) throws XAException {
        resource.forget(xid);
    }

    @Override
    public Xid[] recover(int flag) throws XAException {
        return resource.recover(flag);
    }

    @Override
    public int getTransactionTimeout() throws XAException {
        return resource.getTransactionTimeout();
    }

    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        return resource.setTransactionTimeout(seconds);
    }
}
