// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.platform.recovery.Orphans;
import io.github.backstop.platform.recovery.OrphansMXBean;
import java.util.UUID;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** What an adapter shows of the branches that recovery has left. */
public final class ListedOrphans implements OrphansMXBean {
    public volatile String listings;
    volatile String included = "";

    private ListedOrphans(String listings) {
        this.listings = listings;
    }

    public static ListedOrphans in(MBeanServer jmx, String listings) throws JMException {
        ListedOrphans adapter = new ListedOrphans(listings);
        jmx.registerMBean(adapter, new ObjectName(Orphans.MXBEAN + UUID.randomUUID()));
        return adapter;
    }

    @Override
    public String getListings() {
        return listings;
    }

    @Override
    public void include(String queueManager) {
        included = queueManager;
    }
}
