// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.ra.config.ConnectionSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * A queue manager for the transaction manager's recovery. Connects for each call and closes again, as nobody would
 * tell it when recovery is over; a queue manager that is down fails the call, not the server's start.
 */
public final class RecoveryResource implements XAResource {
    private final ConnectionSettings settings;
    private final BranchCompleter completer;
    /** The QMID at which the last scan found each branch. Another would deny knowing it, as if it were done. */
    private volatile Map<BranchId, String> holders = Map.of();

    public RecoveryResource(ConnectionSettings settings) {
        this(BranchCompleter.shared(), settings);
    }

    RecoveryResource(BranchCompleter completer, ConnectionSettings settings) {
        this.settings = settings;
        this.completer = completer;
        completer.offer(settings);
    }

    /** Whole list at the start of the scan, nothing after it. */
    @Override
    public Xid[] recover(int flag) throws XAException {
        if ((flag & TMSTARTRSCAN) == 0) {
            return new Xid[0];
        }
        List<Xid> found = new ArrayList<>();
        Map<BranchId, String> foundAt = new HashMap<>();
        call("", resource -> {
            found.addAll(List.of(resource.recover(TMSTARTRSCAN | TMENDRSCAN)));
            found.forEach(xid -> foundAt.put(BranchId.of(xid), resource.holder(xid)));
        });
        holders = foundAt;
        return found.toArray(Xid[]::new);
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        call(holder(xid), resource -> resource.commit(xid, onePhase));
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        call(holder(xid), resource -> resource.rollback(xid));
    }

    @Override
    public void forget(Xid xid) throws XAException {
        call(holder(xid), resource -> resource.forget(xid));
    }

    @Override
    public boolean isSameRM(XAResource other) {
        return other instanceof RecoveryResource resource && resource.settings.equals(settings);
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        throw onlyRecovery();
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        throw onlyRecovery();
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        throw onlyRecovery();
    }

    @Override
    public int getTransactionTimeout() {
        return 0;
    }

    @Override
    public boolean setTransactionTimeout(int seconds) {
        return false;
    }

    private static XAException onlyRecovery() {
        return new XAException(XAException.XAER_PROTO);
    }

    private String holder(Xid xid) {
        return holders.getOrDefault(BranchId.of(xid), "");
    }

    private void call(String qmid, MemberCall call) throws XAException {
        MemberCall.run(completer, settings, qmid, call);
    }
}
