// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.management.MBeanServer;

/** What the adapter's queue watch has read for the ports of this server. */
public record QueueReadings(Map<String, List<QueueSignal>> byPort) {

    /** @param refresh whether to ask for a poll, as the overview does */
    public static QueueReadings of(MBeanServer server, boolean refresh) {
        Set<String> ports = PortBean.PORT.ports(server);
        if (refresh) {
            DepthRefresh.run(server, ports);
        }
        Map<String, List<QueueSignal>> byPort = new HashMap<>();
        for (String port : ports) {
            try {
                byPort.put(port, PortBean.PORT.proxy(server, port).getWatchedQueues().stream().map(QueueSignal::of)
                        .toList());
            } catch (NoSuchPortException | PortRefusedException withoutAdapter) {
                // its queues count as not watched
            }
        }
        return new QueueReadings(byPort);
    }

    /** Returns the port's queues on the queue manager with this QMID. */
    public List<QueueSignal> on(String port, String queueManagerId) {
        return byPort.getOrDefault(port, List.of()).stream()
                .filter(queue -> queue.queueManagerId().equals(queueManagerId)).toList();
    }
}
