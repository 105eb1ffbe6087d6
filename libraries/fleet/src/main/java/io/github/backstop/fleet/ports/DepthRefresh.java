// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.util.Set;
import javax.management.MBeanServer;

/** Asks ports for current queue depths on behalf of a page, which must not hang on a silent network. */
final class DepthRefresh {

    static final long MAX_AGE_MILLIS = 2000;
    /** Lower, so that a port's own page comes before the overview and the index, which ask for every port. */
    private static final long MAX_AGE_OF_ONE_MILLIS = 1500;
    static final long WAIT_MILLIS = 1500;

    private DepthRefresh() { }

    /** A port counts the wait from the start of its poll, so starting all polls first bounds the total. */
    static void run(MBeanServer server, Set<String> ports) {
        long maxAge = ports.size() == 1 ? MAX_AGE_OF_ONE_MILLIS : MAX_AGE_MILLIS;
        ports.forEach(port -> refresh(server, port, maxAge, 0));
        ports.forEach(port -> refresh(server, port, Long.MAX_VALUE, WAIT_MILLIS));
    }

    static void refresh(MBeanServer server, String port, long maxAge, long wait) {
        try {
            PortBean.PORT.proxy(server, port).refreshWatchedQueues(maxAge, wait);
        } catch (NoSuchPortException | PortRefusedException withoutAdapter) {
            // the depths of its last scheduled poll will do
        }
    }
}
