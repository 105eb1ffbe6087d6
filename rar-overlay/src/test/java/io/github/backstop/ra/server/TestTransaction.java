// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.server;

import jakarta.transaction.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;

/** A global transaction: one phase with one resource, two with more; {@link TransactionLog} ends what is in doubt. */
public final class TestTransaction {
    private record Branch(XAResource resource, TestXid xid) { }

    private static final ThreadLocal<TestTransaction> CURRENT = new ThreadLocal<>();

    private volatile Runnable afterEnd = () -> { };
    private final TestXid xid = TestXid.next();
    private final List<Branch> branches = new ArrayList<>();
    private final List<Consumer<Boolean>> whenOver = new ArrayList<>();
    private final List<Branch> joined = new ArrayList<>();
    private final List<Runnable> beforeCompletion = new ArrayList<>();
    private final List<IntConsumer> afterCompletion = new ArrayList<>();
    private int finalStatus = Status.STATUS_UNKNOWN;
    private boolean abandons;
    private boolean hidesFailure;
    private boolean lost;
    private TestTransaction suspended;
    private boolean timedOut;
    private boolean rollbackOnly;
    private boolean rollsBackAfterFailedEnd = true;

    /** Makes it the thread's transaction until it completes, and suspends any other. */
    public TestTransaction begin() {
        suspended = CURRENT.get();
        CURRENT.set(this);
        return this;
    }

    public static Optional<TestTransaction> current() {
        return Optional.ofNullable(CURRENT.get());
    }

    int status() {
        return timedOut ? Status.STATUS_ROLLEDBACK : rollbackOnly ? Status.STATUS_MARKED_ROLLBACK
                : Status.STATUS_ACTIVE;
    }

    public void beforeCompletion(Runnable action) {
        beforeCompletion.add(action);
    }

    void afterCompletion(IntConsumer action) {
        afterCompletion.add(action);
    }

    /** Prepares the branches and leaves them, as Payara does when a resource without XA fails to commit. */
    public void abandonWith(int status) {
        abandons = true;
        finalStatus = status;
    }

    /** Takes it off its thread for good, so that the container finds nothing to end. */
    public void lose() {
        lost = true;
        CURRENT.remove();
    }

    boolean isLost() {
        return lost;
    }

    /** Payara tells the adapter nothing of a commit that failed. */
    public void hideFailure() {
        hidesFailure = true;
    }

    public void enlist(XAResource resource) {
        TestXid branch = new TestXid(xid.transaction(), branches.size() + 1);
        try {
            for (Branch other : branches) {
                if (other.resource().isSameRM(resource) && resource.isSameRM(other.resource())) {
                    resource.start(other.xid(), XAResource.TMJOIN);
                    joined.add(new Branch(resource, other.xid()));
                    return;
                }
            }
            resource.start(branch, XAResource.TMNOFLAGS);
        } catch (XAException e) {
            throw new IllegalStateException("start failed with " + e.errorCode, e);
        }
        branches.add(new Branch(resource, branch));
    }

    /** Rolls back on another thread while the bean runs, as WildFly does at a timeout. */
    public void timeOut() {
        CompletableFuture.runAsync(() -> {
            try {
                endAll(XAResource.TMFAIL);
            } catch (XAException e) {
                // XA_RB* is the usual answer
            }
            rollBackWhatIsLeft();
        }).join();
        branches.clear();
        joined.clear();
        timedOut = true;
        rollbackOnly = true;
    }

    /** Leaves the branch to its resource manager, as Liberty does. */
    public void skipRollbackAfterFailedEnd() {
        rollsBackAfterFailedEnd = false;
    }

    /** Runs the action between the end of the branches and their completion. */
    public void afterEnd(Runnable action) {
        afterEnd = action;
    }

    public void setRollbackOnly() {
        rollbackOnly = true;
    }

    /** @param action gets whether all resources have answered */
    public void whenOver(Consumer<Boolean> action) {
        whenOver.add(action);
    }

    /** Ends it as a container would: rolls back if it was marked. */
    public void commitAll() {
        try {
            complete();
        } catch (XAException e) {
            throw new IllegalStateException("not completed: " + e.errorCode, e);
        }
    }

    void complete() throws XAException {
        TransactionLog.began(xid);
        boolean settled = false;
        try {
            if (!rollbackOnly) {
                beforeCompletion.forEach(Runnable::run);
            }
            end();
            settled = true;
        } catch (XAException e) {
            if (!hidesFailure) {
                throw e;
            }
        } finally {
            afterCompletion.forEach(action -> action.accept(finalStatus));
            if (CURRENT.get() == this) {
                CURRENT.set(suspended);
            }
            TransactionLog.ended(xid, settled);
            boolean answered = settled;
            whenOver.forEach(action -> action.accept(answered));
        }
    }

    private void end() throws XAException {
        try {
            endAll(XAResource.TMSUCCESS);
        } catch (XAException e) {
            if (rollsBackAfterFailedEnd) {
                rollBackWhatIsLeft();
            }
            throw e;
        }
        afterEnd.run();
        if (rollbackOnly) {
            rollBack();
        } else if (abandons) {
            prepared();
        } else if (branches.size() == 1) {
            branches.get(0).resource().commit(branches.get(0).xid(), true);
        } else {
            each(this::commit, prepared());
        }
    }

    private void endAll(int flags) throws XAException {
        each(branch -> branch.resource().end(branch.xid(), flags),
                Stream.concat(branches.stream(), joined.stream()).toList());
    }

    private List<Branch> prepared() throws XAException {
        List<Branch> prepared = new ArrayList<>();
        try {
            for (Branch branch : branches) {
                if (branch.resource().prepare(branch.xid()) == XAResource.XA_OK) {
                    prepared.add(branch);
                }
            }
        } catch (XAException e) {
            rollBackWhatIsLeft();
            throw e;
        }
        TransactionLog.decided(xid);
        return prepared;
    }

    private void commit(Branch branch) throws XAException {
        branch.resource().commit(branch.xid(), false);
    }

    private void rollBack() throws XAException {
        each(branch -> branch.resource().rollback(branch.xid()));
    }

    private void rollBackWhatIsLeft() {
        try {
            rollBack();
        } catch (XAException e) {
            // the one that refused may have rolled back by itself, and recovery rolls back the others
        }
    }

    private interface Call {
        void on(Branch branch) throws XAException;
    }

    private void each(Call call) throws XAException {
        each(call, branches);
    }

    /** All of them, whatever one answers; the first refusal is thrown in the end. */
    private static void each(Call call, List<Branch> branches) throws XAException {
        XAException first = null;
        for (Branch branch : branches) {
            try {
                call.on(branch);
            } catch (XAException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
