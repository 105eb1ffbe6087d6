// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.xa;

import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.xa.Decision.Outcome;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * Lets recovery see a whole group through one connection. A server takes a pool or a port for one resource, and asks it
 * once, but each member knows only its own branches.
 */
final class OtherMembers {
    private final BranchGuard guard;
    private final BranchCompleter completer;
    /** The QMID at which the last scan found each branch. Another would deny knowing it, as if it were done. */
    private volatile Map<BranchId, String> holders = Map.of();

    OtherMembers(BranchGuard guard, BranchCompleter completer) {
        this.guard = guard;
        this.completer = completer;
    }

    /** Lists the prepared branches of every member but the connection's own. */
    List<Xid> scan() throws XAException {
        if (!guard.settings().mayHaveMembers()) {
            return List.of();
        }
        List<Xid> found = new ArrayList<>();
        Map<BranchId, String> foundAt = new ConcurrentHashMap<>();
        Set<String> scanned = new HashSet<>(Set.of(guard.qmid()));
        completer.gate().scanMembers(guard.settings(), () -> {
            Set<String> members = new LinkedHashSet<>(connections().alternativeQueueManagerIds());
            members.addAll(completer.gate().listedMembers(guard.settings()));
            for (String qmid : members) {
                if (!scanned.contains(qmid)) {
                    list(qmid).ifPresent(branches -> {
                        scanned.add(qmid);
                        found.addAll(branches);
                        branches.forEach(xid -> foundAt.put(BranchId.of(xid), qmid));
                    });
                }
            }
            return scanned;
        });
        holders = foundAt;
        return List.copyOf(found);
    }

    private Optional<List<Xid>> list(String qmid) {
        List<Xid> found = new ArrayList<>();
        try {
            MemberCall.run(completer, guard.settings(), qmid, resource ->
                    found.addAll(resource.recoverOwn(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN)));
            return Optional.of(found);
        } catch (XAException e) {
            // without an earlier list it is like a member that is down; the gate knows whether that matters
            return completer.gate().takeEarlierList(guard.settings(), qmid);
        }
    }

    private MqConnections connections() {
        return new MqConnections(guard.settings().withoutClientId());
    }

    Optional<String> holder(Xid xid) {
        return holders.isEmpty() ? Optional.empty() : Optional.ofNullable(holders.get(BranchId.of(xid)));
    }

    /** Makes the call at the member that holds the branch. Returns false if that is the connection's own. */
    boolean forward(Xid xid, MemberCall call) throws XAException {
        Optional<String> holder = holder(xid);
        if (holder.isPresent()) {
            MemberCall.run(completer, guard.settings(), holder.get(), call);
        }
        return holder.isPresent();
    }

    /** As {@link #forward}. If the member has gone since the scan, the completer keeps the outcome for it. */
    boolean complete(Xid xid, Outcome outcome) throws XAException {
        BranchId branch = BranchId.of(xid);
        try {
            return forward(xid, outcome == Outcome.COMMIT ? resource -> resource.commit(xid, false)
                    : resource -> resource.rollback(xid));
        } catch (XAException e) {
            if (!(e.getCause() instanceof JMSException)) {
                throw e; // it was reached, and its own resource has done what it could
            }
            if ((outcome == Outcome.ROLLBACK && completer.overrulesRollback(branch))
                    || completer.takeOver(guard.decision(branch, outcome, holder(xid).orElseThrow()), e)) {
                return true;
            }
            throw e;
        }
    }
}
