// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.fleet.internal;

import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetMXBean;
import io.github.backstop.fleet.member.QueueReport;
import io.github.backstop.fleet.ports.MessageCount;
import io.github.backstop.fleet.ports.PortActivity;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.ports.QueueFigures;
import io.github.backstop.fleet.ports.QueueSignal;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WatchSettings;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.sql.DataSource;

/** The parts of the console that must run beside the ports: the journal's writer, the fleet's member and its watch. */
final class FleetMembership implements AutoCloseable {
    /** Longer than a pool waits for a connection by default. */
    private static final Duration FIRST_ANSWER = Duration.ofSeconds(45);
    private static final Duration POLL = Duration.ofMillis(20);

    private final Journal journal;
    private final Fleet fleet;
    private final Watch watch;

    FleetMembership(Properties properties, DataSource database) {
        MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();
        WatchSettings settings = WatchSettings.of(properties);
        journal = Journal.start(properties, jmx, database);
        fleet = new Fleet(jmx, journal.database());
        Ports ports = new Ports(jmx);
        fleet.reportQueuesWith(names -> ports.withQueues().stream().filter(port -> names.contains(port.view().name()))
                .collect(Collectors.toMap(port -> port.view().name(), FleetMembership::report)));
        watch = new Watch(jmx, fleet, journal.database(), new PortActivity(), settings);
        watch.start();
        awaitStops(jmx);
    }

    /** A port asks this MBean at its first start whether it is stopped everywhere. */
    private static void awaitStops(MBeanServer jmx) {
        try {
            ObjectName name = new ObjectName(FleetMXBean.NAME);
            long start = System.nanoTime();
            while (!jmx.isRegistered(name) && System.nanoTime() - start < FIRST_ANSWER.toNanos()
                    && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(POLL.toNanos());
            }
        } catch (MalformedObjectNameException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** A member keeps no index of failed messages, so it reports whole depths and no cause. */
    private static QueueReport report(PortSignals port) {
        QueueFigures figures = new QueueFigures(MessageCount.of(port.input()), MessageCount.of(port.backout()),
                MessageCount.UNKNOWN, Stream.of(port.input(), port.backout())
                        .flatMap(queue -> queue.map(QueueSignal::oldest).stream()).min(Comparator.naturalOrder()),
                "", 0, port.input().map(QueueSignal::sampledAt));
        return new QueueReport(figures, port.backout().stream()
                .map(queue -> new QueueReport.Total(queue.queueManager(), queue.queue(), false, queue.depth()))
                .toList(), List.of());
    }

    Fleet fleet() {
        return fleet;
    }

    @Override
    public void close() {
        watch.close();
        fleet.close();
        journal.close();
    }
}
