// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.ports;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Each port's recent commits and failures, for the overview's chart. Kept in memory, at a fixed size for a port. */
@ApplicationScoped
public class PortActivity {

    public static final Duration PERIOD = Duration.ofSeconds(15);
    public static final int INTERVALS = 60;

    /** The deliveries that ended since the interval before. */
    public record Interval(Instant end, long commits, long failures) { }

    private record Series(List<Interval> closed, long committed, long rolledBack) {

        static final Series NEW = new Series(List.of(), 0, 0);

        List<Interval> until(PortView port, Instant now) {
            return Stream.concat(closed.stream().skip(Math.max(0, closed.size() + 1 - INTERVALS)),
                    Stream.of(new Interval(now, Math.max(0, port.committed() - committed),
                            Math.max(0, port.rolledBack() - rolledBack)))).toList();
        }

        Series next(PortView port, Instant now) {
            boolean redeployed = port.committed() < committed || port.rolledBack() < rolledBack;
            Series from = redeployed ? new Series(closed, 0, 0) : this;
            return new Series(from.until(port, now), port.committed(), port.rolledBack());
        }
    }

    private final Ports ports;
    private volatile Map<String, Series> series = Map.of();

    /** For CDI's proxy. */
    protected PortActivity() {
        ports = null;
    }

    @Inject
    public PortActivity(Ports ports) {
        this.ports = ports;
    }

    /** Returns at most {@value #INTERVALS} intervals, oldest first. The last one is still open. */
    public List<Interval> of(PortView port) {
        return series.getOrDefault(port.name(), Series.NEW).until(port, Instant.now());
    }

    /** Leaves out what happened before the console started, which would show as one spike. */
    public void begin() {
        update(port -> new Series(List.of(), port.committed(), port.rolledBack()));
    }

    /** Closes the open interval, and forgets ports that are gone. */
    public void sample(Instant now) {
        update(port -> series.getOrDefault(port.name(), Series.NEW).next(port, now));
    }

    private void update(Function<PortView, Series> next) {
        series = ports.list().stream().collect(Collectors.toMap(PortView::name, next, (first, second) -> first));
    }
}
