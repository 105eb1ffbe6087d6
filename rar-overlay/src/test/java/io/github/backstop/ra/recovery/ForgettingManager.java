// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import io.github.backstop.ra.recovery.Deployment.Link;
import java.util.List;
import javax.transaction.xa.XAException;

/** Payara, which recovers once and forgets. Each rule names its source in Payara 6 and 7. */
final class ForgettingManager extends TransactionManager {
    private final boolean hasTimeLimit;
    private boolean timeIsUp;
    private List<Transaction> readFromLog = List.of();

    private ForgettingManager(ServerRun run, boolean hasTimeLimit) {
        super(run);
        this.hasTimeLimit = hasTimeLimit;
    }

    static ForgettingManager withTimeLimit(ServerRun run) {
        return new ForgettingManager(run, true);
    }

    /** With fish.payara.jts.RecoveryResynchTimeout=0. */
    static ForgettingManager withoutTimeLimit(ServerRun run) {
        return new ForgettingManager(run, false);
    }

    @Override
    String directoryProperty() {
        return "com.sun.aas.instanceRoot";
    }

    @Override
    void recover() {
        recovering = true;
        // RecoveryManager.recover reads the log before it waits for the pools
        readFromLog = run.transactions.stream().filter(Transaction::isLogged).toList();
        // ResourceRecoveryManagerImpl: all pools connect first, and a handler skips one that fails
        collecting = true;
        connectAll();
        collecting = false;
        // RecoveryManager.proceedWithXARecovery: all scans come before the first outcome
        for (Resource resource : List.copyOf(links.keySet())) {
            try {
                scan(resource);
            } catch (XAException e) {
                // RecoveryManager.getInDoubtXids takes it for an empty list
            }
        }
        run.completersMayOvertake();
        finish();
        // RecoveryManager.resync ends every transaction that it knows, with whichever branches were found
        readFromLog.forEach(Transaction::leaveLog);
        readFromLog = List.of();
        if (run.second().stage == Transaction.Stage.WORKING) {
            run.note("recovery rolls back the live " + run.second());
            run.asSecond(run.second()::rollBackAtWork);
        }
        recovering = false;
    }

    @Override
    boolean knowsCommit(Transaction transaction) {
        return readFromLog.contains(transaction);
    }

    /** TransactionFactoryImpl.localCreate calls RecoveryManager.waitForResync. */
    @Override
    boolean admits() {
        return !recovering || timeIsUp;
    }

    /**
     * TransactionState numbers each run's transactions from the start. CoordinatorLog.getLogged merges the records of
     * one number, and TopCoordinator.reconstruct drops them all if one says that the transaction is over.
     */
    @Override
    void committed(Transaction transaction) {
        if (run.first().isOfEarlierRun && run.first().isLogged()) {
            run.note(transaction + " reuses the log number of " + run.first());
            run.first().leaveLog();
        }
    }

    /** TopCoordinator.commit ends as committed after any failure, and OTSResourceImpl does not repeat XAER_RMFAIL. */
    @Override
    boolean keeps(XAException failure) {
        return false;
    }

    @Override
    boolean willRetry() {
        return false;
    }

    @Override
    boolean needsGate() {
        return true;
    }

    @Override
    void waited() {
        timeIsUp = hasTimeLimit;
        if (collecting) {
            // if this thread dies, the resync thread waits for ever, and so does each transaction without a limit
            return;
        }
        // ResyncThread.run admits transactions after any Throwable, such as that of a closed class loader
        if (run.mayRestart()
                && run.fault(true, "the adapter is unloaded under the resync thread, and a restart follows")) {
            run.completeSecond();
            run.restart();
        }
        // ResourceRecoveryManagerImpl waits no longer than a transaction, and then closes what the scans still use
        if (hasTimeLimit && run.choices.maybe()) {
            run.note("Payara closes recovery's connections");
            links.values().forEach(Link::close);
        }
    }
}
