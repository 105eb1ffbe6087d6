// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import io.github.backstop.ra.recovery.Deployment.Link;
import java.util.List;
import javax.transaction.xa.XAException;

/** Payara, which recovers once and forgets. Each rule names its source in Payara 6.2024.8. */
final class ForgettingManager extends TransactionManager {
    ForgettingManager(ServerRun run) {
        super(run);
    }

    @Override
    String directoryProperty() {
        return "com.sun.aas.instanceRoot";
    }

    @Override
    void recover() {
        recovering = true;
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
        // RecoveryManager.resync completes a transaction with whichever branches were found; then its thread ends
        run.resources.forEach(resource -> resource.logged = false);
        recovering = false;
        release();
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

    /** RecoveryManager.waitForResync returns after two minutes, and its caller closes what the scans still use. */
    @Override
    void waited() {
        if (!collecting && run.choices.maybe()) {
            run.note("Payara closes recovery's connections");
            links.values().forEach(Link::close);
        }
    }
}
