// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import java.time.Instant;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** A started port that reports queue samples. */
public record WatchedPort(String name, List<Sample> samples) implements WatchedPortMXBean {

    public record Sample(String place, String queue, String baseQueue, String queueManager, String queueManagerId,
                         long depth, String oldestPutTime, boolean capped, String sampledAt, long capacity,
                         String firstExpiry) {

        Sample(String place, String queue, String baseQueue, String queueManager, String queueManagerId, long depth,
                String oldestPutTime) {
            this(place, queue, baseQueue, queueManager, queueManagerId, depth, oldestPutTime, false,
                    Instant.now().toString(), -1, "");
        }
    }

    static Sample sample(String place, String queue, long depth) {
        return new Sample(place, queue, queue, "QM1", "QM1_a", depth, Instant.EPOCH.toString());
    }

    static void register(MBeanServer server, String name, Sample... samples) throws JMException {
        server.registerMBean(new WatchedPort(name, List.of(samples)),
                new ObjectName("io.github.backstop:type=ListenerPort,name=" + ObjectName.quote(name)));
    }

    @Override
    public String getName() {
        return name;
    }

    @Override
    public List<Sample> getWatchedQueues() {
        return samples;
    }
}
