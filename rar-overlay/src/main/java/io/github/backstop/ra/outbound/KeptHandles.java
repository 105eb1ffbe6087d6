// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.platform.PayaraLists;
import io.github.backstop.platform.PayaraLists.Component;
import io.github.backstop.platform.PayaraLists.Unlisted;
import io.github.backstop.ra.outbound.PhysicalConnection.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The kept handles of one of Payara's pools. */
final class KeptHandles {
    private final PayaraLists lists;
    private final Map<Component, List<KeptHandle>> byOwner = new ConcurrentHashMap<>();
    /** Those without XA, by the key of the transaction that they have joined. */
    private final Map<Object, KeptHandle> byTransaction = new ConcurrentHashMap<>();

    KeptHandles(PayaraLists lists) {
        this.lists = lists;
    }

    /**
     * Gives the lease a kept handle, if Payara has listed its connection with the running component. It lists none of a
     * pool without transactions, but there too a discarded bean needs {@link #closeOrphans}.
     */
    void takeOver(Lease lease) {
        Optional<Unlisted> unlisted = lists.unlist(lease.managed());
        if (unlisted.isPresent() || (lease.physical().mode() == Mode.NONE && lists.runningComponent().isInEjb())) {
            KeptHandle kept = new KeptHandle(lease, unlisted, lists, this);
            lease.keep(kept);
            byOwner.merge(kept.owner(), List.of(kept), KeptHandles::both);
        }
    }

    private static List<KeptHandle> both(List<KeptHandle> some, List<KeptHandle> others) {
        return Stream.concat(some.stream(), others.stream()).toList();
    }

    void forget(KeptHandle kept) {
        byOwner.computeIfPresent(kept.owner(), (owner, handles) -> {
            List<KeptHandle> others = new ArrayList<>(handles);
            others.remove(kept);
            return others.isEmpty() ? null : others;
        });
    }

    void joinedWithoutXa(KeptHandle kept, Object transaction) {
        byTransaction.put(transaction, kept);
    }

    void left(KeptHandle kept, Object transaction) {
        byTransaction.remove(transaction, kept);
    }

    /** Whether the transaction's connection without XA looks busy to the pool, which then does not share it. */
    boolean postponesReturnIn(Object transaction) {
        KeptHandle local = byTransaction.get(transaction);
        return local != null && local.isReturnPostponed();
    }

    /** Payara drops the list of a stateless bean or a singleton after each call, so no marker reports its end. */
    void closeOrphans() {
        byOwner.forEach((owner, handles) -> {
            if (lists.isDestroyed(owner)) {
                handles.forEach(KeptHandle::closeUnlessReliedOn);
            }
        });
    }

    /** Lets an allocation share a kept connection. A second one would need two phases, and could empty the pool. */
    void offerTo(ThreadTransaction transaction) {
        KeptHandle local = byTransaction.get(transaction.key());
        if (local != null && !local.isPinned()) {
            local.returnNow(); // without XA, Payara shares only a connection that has no open handle
        }
        joinForCallers(transaction);
    }

    /** Enlists what the running component and its callers keep. Without XA, that is only a pinned handle. */
    void joinForCallers(ThreadTransaction transaction) {
        if (byOwner.isEmpty()) {
            return;
        }
        for (Component component : lists.componentsIn(transaction.key())) {
            for (KeptHandle kept : byOwner.getOrDefault(component, List.of())) {
                if (kept.hasXa() || kept.isPinned()) {
                    kept.join(transaction);
                }
            }
        }
    }
}
