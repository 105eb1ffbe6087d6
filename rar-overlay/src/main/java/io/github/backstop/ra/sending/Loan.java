// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.sending;

import io.github.backstop.ra.config.ConnectionSettings;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A delivery's session, lent to the pooled connections that its bean uses in the delivery's transaction. */
public final class Loan implements AutoCloseable {

    /** A pooled connection's part in the delivery's transaction. */
    public interface Borrower {
        /** The queue manager has rolled the unit of work back instead of committing it. */
        void refused();

        /** The unit of work is over. Called once. */
        void ended();
    }

    /** The resource of a pooled connection, which the server may ask to join the delivery's branch. */
    public interface Joiner {
        boolean joins(Loan loan);
    }

    private static final ThreadLocal<Loan> CURRENT = new ThreadLocal<>();

    private final Lender lender;
    private final List<Borrower> borrowers = new CopyOnWriteArrayList<>();
    // written under the lender's lock
    private final List<Sender> senders = new ArrayList<>();
    private volatile Xid branch;
    private volatile boolean over;
    private boolean active;

    Loan(Lender lender) {
        this.lender = lender;
        CURRENT.set(this);
    }

    /** Returns the loan of the delivery that runs on this thread, whichever transaction the thread is in now. */
    public static Optional<Loan> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    /** Whether a connection with these settings, at this queue manager, would put the same messages. */
    public boolean serves(ConnectionSettings settings, String queueManagerId) {
        return lender.connection().serves(settings, queueManagerId);
    }

    /** Whether the branch belongs to the delivery's transaction. */
    public boolean isInTransactionOf(Xid other) {
        Xid own = branch;
        return own != null && own.getFormatId() == other.getFormatId()
                && Arrays.equals(own.getGlobalTransactionId(), other.getGlobalTransactionId());
    }

    /** Whether the resource is the delivery's, behind whatever wrappers. */
    public boolean isLentBy(XAResource other) throws XAException {
        // Another pooled connection may pass the question on to us, and may be in another transaction.
        return other != null && !(other instanceof Lender) && !(other instanceof Joiner) && other.isSameRM(lender);
    }

    /** Returns the session itself. Only for a delivery without a timeout, whose branch no other thread ends. */
    public Session session() {
        return lender.session();
    }

    public boolean isOver() {
        return over;
    }

    public void addBorrower(Borrower borrower) {
        borrowers.add(borrower);
        if (over && borrowers.remove(borrower)) {
            borrower.ended();
        }
    }

    /**
     * Returns a producer of the delivery's session. It is anonymous if the destination needs no handle.
     *
     * @param destination one of the client's, or null
     */
    public ClientProducer producer(Destination destination) throws JMSException {
        return lender.exclusively(() -> {
            requireActive();
            Sender sender = new Sender(lender.open(destination));
            senders.add(sender);
            return sender;
        });
    }

    /** Outside its branch the session would put the message into the next delivery's unit of work, or into none. */
    private void requireActive() throws JMSException {
        if (!active) {
            throw new TransactionRolledBackException("the delivery's transaction accepts no more work: it has timed "
                    + "out or was rolled back");
        }
    }

    void started(Xid xid) {
        branch = xid;
        active = true;
    }

    void suspended() {
        active = false;
    }

    void refused() {
        borrowers.forEach(Borrower::refused);
    }

    /** Lets the pooled connections go before the server returns them to their pool. */
    void completed() {
        over = true;
        for (Borrower borrower : List.copyOf(borrowers)) {
            if (borrowers.remove(borrower)) {
                borrower.ended();
            }
        }
    }

    /** Call it on the delivery's thread, after the transaction. */
    @Override
    public void close() {
        CURRENT.set(null);
        lender.exclusively(() -> {
            active = false;
            List.copyOf(senders).forEach(Sender::release);
            lender.returned();
            return null;
        });
        completed();
    }

    /** An application may keep it beyond the delivery, and must then not reach the session any more. */
    private final class Sender implements ClientProducer {
        private final ClientProducer producer;

        Sender(ClientProducer producer) {
            this.producer = producer;
        }

        @Override
        public void use(Use use) throws JMSException {
            lender.exclusively(() -> {
                requireActive();
                producer.use(use);
                return null;
            });
        }

        /**
         * Another thread leaves the producer to the end of the loan. IBM's client would make it wait for the delivery,
         * which needs the locks that it holds.
         */
        @Override
        public void close() {
            if (Loan.this.equals(CURRENT.get())) {
                release();
            }
        }

        private void release() {
            lender.exclusively(() -> {
                if (senders.remove(this)) {
                    ProducerCache.closeQuietly(producer);
                }
                return null;
            });
        }
    }
}
