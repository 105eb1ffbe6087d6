// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import java.util.List;
import java.util.Map;

/** The attributes that queue metrics are made of. */
public interface WatchedPortMXBean {

    String getName();

    default Map<String, String> getStatus() {
        return Map.of("condition", "STARTED", "state", "STARTED");
    }

    List<WatchedPort.Sample> getWatchedQueues();
}
