// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.port.internal.platform.PayaraBean;
import io.github.backstop.ra.internal.sending.DeliveryEnd;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The EJB that took each open handle on Payara, which discards a stateless bean without a word to its connections. */
final class LeaseOwners {
    private static final Map<Lease, Owner> OWNERS = new ConcurrentHashMap<>();

    /**
     * @param delivery in which the bean took the lease; may be null
     * @param lent     whether another component relies on the lease
     */
    private record Owner(PayaraBean bean, DeliveryEnd delivery, boolean lent) { }

    private LeaseOwners() { }

    static void note(Lease lease) {
        DeliveryEnd delivery = DeliveryEnd.current().orElse(null);
        PayaraBean.current().ifPresent(bean -> OWNERS.put(lease, new Owner(bean, delivery, false)));
    }

    /** The caller reads or does local work, which must not end with another bean that has only opened the session. */
    static void noteReliance(Lease lease) {
        if (!belongsToRunningBean(lease)) {
            OWNERS.computeIfPresent(lease, (same, owner) -> new Owner(owner.bean(), owner.delivery(), true));
        }
    }

    static void forget(Lease lease) {
        OWNERS.remove(lease);
    }

    static boolean belongsToRunningBean(Lease lease) {
        Owner owner = OWNERS.get(lease);
        return owner != null && owner.bean().equals(PayaraBean.current().orElse(null));
    }

    /** Whether an EJB took the lease, and Payara no longer lists the connection with it. */
    static boolean isUnlisted(Lease lease) {
        Owner owner = OWNERS.get(lease);
        return owner != null && !owner.bean().lists(lease.managed());
    }

    /** Gives destroyed beans' connections back. A session that is still in use takes another. */
    static void closeOrphans() {
        OWNERS.forEach((lease, owner) -> {
            if (isOrphan(lease, owner)) {
                lease.close();
            }
        });
    }

    private static boolean isOrphan(Lease lease, Owner owner) {
        // Payara frees a connection twice if one thread closes it while another completes its transaction.
        if (owner.delivery() != null && owner.delivery().isAwaitedElsewhere()) {
            return false;
        }
        return !owner.lent() && !lease.physical().hasOpenTransaction() && owner.bean().isDestroyed();
    }
}
