// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import io.github.backstop.common.FullHeap;
import io.github.backstop.spring.internal.PortSeries.Series;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.commons.logging.LogFactory;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/** Micrometer asks only meters that exist, and series come and go with causes and queues, so this looks each second. */
final class PortMeters implements MeterBinder, AutoCloseable {
    private final ListenerPorts ports;
    private final ScheduledExecutorService thread;
    private boolean failing;

    private record Shown(Meter meter, AtomicLong value) { }

    PortMeters(ListenerPorts ports) {
        this.ports = ports;
        CustomizableThreadFactory daemons = new CustomizableThreadFactory("listener-port-meters-");
        daemons.setDaemon(true);
        thread = Executors.newSingleThreadScheduledExecutor(daemons);
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // it ends with the thread
    public void bindTo(MeterRegistry registry) {
        Map<String, Timer> timers = new ConcurrentHashMap<>();
        ports.timeWith((port, nanos) -> timers.computeIfAbsent(port, name -> timer(name, registry))
                .record(nanos, TimeUnit.NANOSECONDS));
        Map<Series, Shown> shown = new HashMap<>();
        thread.scheduleWithFixedDelay(FullHeap.retrying(() -> updateOrWithdraw(shown, registry)), 0, 1,
                TimeUnit.SECONDS);
    }

    private Timer timer(String port, MeterRegistry registry) {
        Duration[] bounds = ports.list().stream().limit(1).flatMap(any -> any.getProcessingTimes().keySet().stream())
                .filter(bound -> !bound.equals("+Inf")).map(seconds -> Duration.parse("PT" + seconds + "S"))
                .toArray(Duration[]::new);
        return Timer.builder("backstop.port.processing").tag("port", port).serviceLevelObjectives(bounds)
                .register(registry);
    }

    /** An exception would end the updates, and the last values would go on showing a healthy port. */
    private void updateOrWithdraw(Map<Series, Shown> shown, MeterRegistry registry) {
        try {
            update(shown, PortSeries.of(ports.list()), registry);
            failing = false;
        } catch (RuntimeException | LinkageError e) {
            if (!failing) {
                LogFactory.getLog(PortMeters.class).warn("The listener ports' metrics cannot be updated", e);
            }
            failing = true;
            update(shown, Map.of(), registry);
        }
    }

    private static void update(Map<Series, Shown> shown, Map<Series, Long> now, MeterRegistry registry) {
        shown.keySet().stream().filter(series -> !now.containsKey(series)).toList()
                .forEach(gone -> registry.remove(shown.remove(gone).meter()));
        now.forEach((series, value) -> shown.computeIfAbsent(series, fresh -> register(fresh, value, registry))
                .value().set(value));
    }

    private static Shown register(Series series, long first, MeterRegistry registry) {
        AtomicLong value = new AtomicLong(first);
        return new Shown(series.counter()
                ? FunctionCounter.builder(series.name(), value, AtomicLong::get).tags(series.tags()).register(registry)
                : Gauge.builder(series.name(), value, AtomicLong::get).tags(series.tags()).register(registry), value);
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
