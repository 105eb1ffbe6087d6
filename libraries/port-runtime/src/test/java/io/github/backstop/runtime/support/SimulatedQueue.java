// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.common.property.SettingSource;
import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.state.PortIdentity;
import io.github.backstop.runtime.ListenerPort;
import io.github.backstop.runtime.ListenerPortBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** A port with one bean on one queue, in virtual time. By default, deliveries take no time. */
public final class SimulatedQueue {

    /** Returns what the bean throws for the message; null if it succeeds. */
    public interface Bean extends Function<String, Throwable> { }

    /** Stands for a bean that only calls setRollbackOnly. */
    public static final Throwable ROLLBACK_ONLY = ModelConsumer.ROLLBACK_ONLY;

    public final VirtualTime time = new VirtualTime();
    public final QueueModel model;
    public final List<String> processed = new ArrayList<>();
    public final List<String> backedOut;
    public final List<String> calls = new ArrayList<>();
    public final List<String> takenElsewhere;
    /** How long the next delivery of a message takes. */
    public final Map<String, Duration> slow = new HashMap<>();
    /** How long each other delivery takes. */
    public Function<String, Duration> takes = id -> Duration.ZERO;
    public final Map<String, String> bodies = new HashMap<>();

    /** Where the ports of later restarts keep their files. */
    public Optional<Path> directory = Optional.empty();
    private final QueuedWork work = new QueuedWork();
    private final PortSettings settings;
    private final ModelConsumer consumer;
    private ListenerPort port;

    public SimulatedQueue(int threshold, Bean bean, String... namesAndValues) {
        this(threshold, false, bean, namesAndValues);
    }

    public SimulatedQueue(int threshold, boolean wrapped, Bean bean, String... namesAndValues) {
        model = new QueueModel(threshold);
        backedOut = model.backedOut;
        takenElsewhere = model.takenElsewhere;
        PortSettings.Builder values = PortSettings.builder().set("outageDetection", "true", SettingSource.ADMIN_OBJECT)
                .set("drainTimeout", "0", SettingSource.ADMIN_OBJECT);
        for (int i = 0; i < namesAndValues.length; i += 2) {
            values.set(namesAndValues[i], namesAndValues[i + 1], SettingSource.ADMIN_OBJECT);
        }
        settings = values.build();
        consumer = new ModelConsumer(model, new ModelConsumer.Bean() {
            @Override
            public Duration begin(String id) {
                calls.add(id);
                return Objects.requireNonNullElse(slow.remove(id), takes.apply(id));
            }

            @Override
            public Throwable end(String id) {
                Throwable thrown = bean.apply(id);
                if (thrown == null) {
                    processed.add(id);
                }
                return thrown;
            }

            @Override
            public String body(String id) {
                return bodies.getOrDefault(id, "");
            }
        }, time, this::port, wrapped);
        restartServer();
    }

    /** The new port knows only what is on the queues. */
    public void restartServer() {
        if (port != null) {
            port.close();
            work.runAll();
            consumer.crash();
        }
        startServer();
    }

    /** As {@link #restartServer}, but the old port has no time to stop. */
    public void killServer(Duration down) {
        time.cancelTimers();
        consumer.crash();
        time.advance(down);
        startServer();
    }

    private void startServer() {
        ListenerPortBuilder builder = ListenerPort.builder(new PortIdentity("simulated", "shop", "ORDERS"), consumer)
                .settings(() -> settings).work(work).scheduler(time).time(time.asPortTime()).messages(model);
        directory.ifPresent(builder::crashNotes);
        port = builder.build();
        port.open();
        work.runAll();
    }

    public ListenerPort port() {
        return port;
    }

    public ModelConsumer consumer() {
        return consumer;
    }

    public void put(String prefix, int count) {
        IntStream.range(0, count).forEach(number -> put(prefix + number));
    }

    public void put(String id) {
        assertThat(model.put(id)).as("the queue takes %s", id).isTrue();
    }

    public List<String> waiting() {
        return model.waiting();
    }

    /** Delivers until the queue is empty or the port waits. */
    public void settle() {
        for (int steps = 0; step(); steps++) {
            assertThat(steps).as("steps without a wait").isLessThan(1_000_000);
        }
    }

    public void runFor(int seconds) {
        settle();
        for (int second = 0; second < seconds; second++) {
            time.advance(Duration.ofSeconds(1));
            settle();
        }
    }

    /** Begins or ends one delivery. Returns false if nothing can happen until time passes or a message comes. */
    public boolean step() {
        time.advance(Duration.ZERO);
        work.runAll();
        boolean stepped = consumer.step() || !work.isEmpty();
        work.runAll();
        return stepped;
    }
}
