// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.RuntimeMBeanException;
import javax.management.openmbean.CompositeData;

/** What the adapter's queue watch has read for the ports of this server. */
public record QueueReadings(Map<String, List<QueueSignal>> byPort) {

    /** @param refresh whether to ask for a poll, as the overview does */
    public static QueueReadings of(MBeanServer server, boolean refresh) {
        Set<ObjectName> ports = server.queryNames(PortCall.anyOf("ListenerPort"), null);
        if (refresh) {
            DepthRefresh.run(server, ports);
        }
        Map<String, List<QueueSignal>> byPort = new HashMap<>();
        for (ObjectName port : ports) {
            try {
                byPort.put(ObjectName.unquote(port.getKeyProperty("name")),
                        Stream.of((CompositeData[]) server.getAttribute(port, "WatchedQueues")).map(QueueSignal::of)
                                .filter(queue -> queue.sampledAt() != null).toList());
            } catch (JMException | RuntimeMBeanException withoutAdapterOrOlder) {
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
