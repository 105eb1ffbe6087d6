// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.runtime.support.ModelConsumer;
import io.github.backstop.runtime.support.QueuedWork;
import io.github.backstop.runtime.support.VirtualTime;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** One JVM with one port, whose beans and group members each read a queue. It can be stopped, killed and started. */
final class SimulatedServer {

    final List<ModelConsumer> consumers = new ArrayList<>();
    private final VirtualTime time;
    private final PortSettings settings;
    private final Optional<Path> directory;
    private QueuedWork work;
    private ListenerPort port; // null while the server is down
    private ListenerPort latestPort;
    private Instant startsAt;
    private boolean suspended;

    /** @param directory for its crash notes */
    SimulatedServer(VirtualTime time, PortSettings settings, Optional<Path> directory) {
        this.time = time;
        this.settings = settings;
        this.directory = directory;
        startsAt = time.instant();
    }

    Optional<ListenerPort> port() {
        return Optional.ofNullable(port);
    }

    /** Deliveries outlive a port that has been closed. */
    ListenerPort latestPort() {
        return latestPort;
    }

    private void start() {
        QueuedWork own = new QueuedWork();
        work = own;
        ListenerPortBuilder builder = ListenerPort.builder(new PortIdentity("simulated", "shop", "ORDERS"),
                consumers.get(0)).settings(() -> settings).work(own).clock(time).messages(consumers.get(0).queue())
                .scheduler((delay, task) -> time.schedule(delay, () -> {
                    if (work == own) {
                        task.run();
                    }
                }));
        directory.ifPresent(builder::crashNotes);
        builder.crashTurn = new AtomicLong(Long.MIN_VALUE);
        port = builder.build();
        latestPort = port;
        consumers.stream().skip(1).forEach(consumer -> port.join("bean", consumer));
        port.open();
    }

    /** Closes the port, lets its deliveries end, and starts again after that time. */
    void restart(Duration down) {
        if (port != null) {
            // The deliveries run on this thread, and a stop from there would be their doing.
            CompletableFuture.runAsync(port.outages().record().crashes()::applicationStops).join();
            port.close();
            work.runAll();
            port = null;
            suspended = false;
            startsAt = time.instant().plus(down);
        }
    }

    void kill(Duration down) {
        consumers.forEach(ModelConsumer::crash);
        port = null;
        work = null;
        suspended = false;
        startsAt = time.instant().plus(down);
    }

    /** The server takes the first bean away or gives it back, as when it guesses that its application will end. */
    void suspend(boolean value) {
        ModelConsumer first = consumers.get(0);
        if (port != null && value && !suspended) {
            port.suspend(first, first);
        } else if (port != null && !value && suspended) {
            port.resume(first, first);
        }
        suspended = value && port != null;
    }

    /** Returns false if nothing can happen until time passes or a message comes. */
    boolean step(Random random) {
        if (port == null && !time.instant().isBefore(startsAt)
                && consumers.stream().allMatch(consumer -> consumer.running() == 0)) {
            start();
        }
        if (work == null) {
            return false;
        }
        boolean stepped = !work.isEmpty();
        work.runAll();
        int first = random.nextInt(consumers.size());
        for (int i = 0; i < consumers.size() && !stepped; i++) {
            stepped = consumers.get((first + i) % consumers.size()).step();
        }
        return stepped;
    }
}
