// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import java.util.List;

/** The attributes that queue metrics are made of. */
public interface WatchedPortMXBean {

    String getName();

    default String getState() {
        return "STARTED";
    }

    List<WatchedPort.Sample> getWatchedQueues();
}
