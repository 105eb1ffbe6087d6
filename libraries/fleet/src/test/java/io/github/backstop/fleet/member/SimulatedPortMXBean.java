// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.port.management.OpenSetting;
import java.util.List;
import java.util.Map;

/** What the alerts read of a port. */
public interface SimulatedPortMXBean {
    record Poll(String place, String queue, String baseQueue, String queueManager, String queueManagerId, long depth,
            boolean capped, String oldestPutTime, long capacity, String sampledAt, String firstExpiry) {

        Poll(String place, String queue, long depth, String sampledAt, String firstExpiry) {
            this(place, queue, queue, "", "", depth, false, "", -1, sampledAt, firstExpiry);
        }
    }

    String getName();

    String getDestination();

    Map<String, String> getStatus();

    long getCommitted();

    long getRolledBack();

    long getMoved();

    long getActiveSessions();

    long getFailingCount();

    Map<String, Long> getWaitingCauses();

    List<Poll> getWatchedQueues();

    List<OpenSetting> getSettingsInForce();

    void refreshWatchedQueues(long maxAgeMillis, long waitMillis);
}
