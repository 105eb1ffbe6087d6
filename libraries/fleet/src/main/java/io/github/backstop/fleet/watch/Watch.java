// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import io.github.backstop.common.DaemonThreads;
import io.github.backstop.common.FullHeap;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.ports.PortActivity;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.ports.PortsReading;
import io.github.backstop.fleet.ports.RecentPorts;
import io.github.backstop.platform.recovery.PartialCommits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.management.MBeanServer;

/** The periodic checks. Each has its own thread, so a silent database, queue manager or webhook holds up no other. */
public final class Watch implements AutoCloseable {
    private static final Duration PERIOD = Duration.ofSeconds(3);
    private static final Duration SHUTDOWN = Duration.ofSeconds(2);

    private record Check(String name, Duration period, Consumer<Turn> work) {
    }

    /** @param ports a check that does not ask for them never waits for a port */
    private record Turn(Instant now, Supplier<PortsReading> ports) {
    }

    private final List<Check> checks = new ArrayList<>();
    private final Set<String> failing = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService threads;
    private final Ports ports;
    private final RecentPorts recent;
    private boolean charting; // only the chart's thread uses it

    public Watch(MBeanServer jmx, Fleet fleet, SharedDatabase database, PortActivity activity, WatchSettings settings) {
        ports = new Ports(jmx);
        recent = fleet.recentPorts();
        withPorts("remembering the ports", PERIOD, own -> fleet.known().refresh(own.ports()));
        withPorts("checking the flow", PERIOD,
                own -> fleet.flow().sample(fleet.recentView(own.views()), settings.quiet(), own));
        withPorts("sampling the chart", PortActivity.PERIOD, own -> chart(fleet, activity, own));
        MissingQueues missing = new MissingQueues(fleet);
        checks.add(new Check("reading the queues of missing ports", PortActivity.PERIOD,
                turn -> missing.read(turn.now())));
        settings.webhook().ifPresent(url -> {
            Outbox outbox = new Outbox(database, new Webhook(url));
            Troubles troubles = new Troubles(fleet.known(), ports, ServerRun.current(), settings.after());
            Alerts alerts = new Alerts(troubles, database, outbox, settings);
            PartialCommitReports partialCommits =
                    new PartialCommitReports(new PartialCommits(jmx), database, outbox, settings);
            withPorts("looking for troubles", PERIOD, own -> {
                FleetView view = fleet.recentView(own.views());
                partialCommits.check(view.problem().isEmpty(), own.at());
                alerts.check(view, own);
            });
            checks.add(new Check("calling the webhook", PERIOD, turn -> outbox.send(turn.now())));
        });
        threads = Executors.newScheduledThreadPool(checks.size(),
                task -> DaemonThreads.detached("backstop-watch", task));
    }

    private void withPorts(String name, Duration period, Consumer<PortsReading> work) {
        checks.add(new Check(name, period, turn -> work.accept(turn.ports().get())));
    }

    private void chart(Fleet fleet, PortActivity activity, PortsReading own) {
        // Only the first view waits for the other servers, whose whole counts would otherwise show as one spike.
        FleetView view = charting ? fleet.recentView(own.views()) : fleet.view(own.views());
        List<PortActivity.Counts> counts = view.allPorts().stream().map(FleetPort::counts).toList();
        if (charting) {
            activity.sample(counts, view.answering(), own.at());
        } else {
            activity.begin(counts, view.answering());
            charting = true;
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // run() logs failures, and the executor ends the checks
    public void start() {
        for (Check check : checks) {
            threads.scheduleWithFixedDelay(FullHeap.retrying(() -> run(check, new Turn(Instant.now(), recent::get))), 0,
                    check.period().toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Runs each check once, on the caller's thread, in place of {@link #start}. */
    public void runAt(Instant now) {
        checks.forEach(check -> run(check, new Turn(now, () -> ports.readAt(now))));
    }

    private void run(Check check, Turn turn) {
        try {
            check.work().accept(turn);
            failing.remove(check.name());
        } catch (JournalUnavailableException down) {
            // The journal reports its outage.
        } catch (RuntimeException | Error e) {
            if (failing.add(check.name()) && !threads.isShutdown()) {
                WatchMessage.FAILED.log(check.name(), e);
            }
        }
    }

    /** Does not interrupt, because that would close H2's file. */
    @Override
    public void close() {
        threads.shutdown();
        try {
            threads.awaitTermination(SHUTDOWN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
