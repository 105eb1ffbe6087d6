// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Each port's recent commits and failures, for the overview's chart. Kept in memory, at a fixed size for a port. */
public class PortActivity {

    public static final Duration PERIOD = Duration.ofSeconds(15);
    public static final int INTERVALS = 60;

    /** The deliveries that ended since the interval before. */
    public record Interval(Instant end, long commits, long failures) { }

    /** A port's counters, summed over so many servers. */
    public record Counts(String port, int servers, long committed, long rolledBack) {
        private static Counts none(String port) {
            return new Counts(port, 0, 0, 0);
        }

        private Counts plus(Counts other) {
            return new Counts(port, servers + other.servers, committed + other.committed,
                    rolledBack + other.rolledBack);
        }

        private Counts minus(Counts other) {
            return new Counts(port, servers - other.servers, Math.max(0, committed - other.committed),
                    Math.max(0, rolledBack - other.rolledBack));
        }

        private boolean isBelow(Counts other) {
            return committed < other.committed || rolledBack < other.rolledBack;
        }
    }

    /**
     * @param answering the servers that answered at the last sample, with or without this port
     * @param away      what the servers that have lost the port had counted; one that was only cut off brings it back
     */
    private record Series(List<Interval> closed, Counts last, int answering, Counts away) {
        Series next(Counts counts, int answeringNow, Instant now) {
            Counts ended = ended(counts, answeringNow);
            return new Series(Stream.concat(closed.stream().skip(Math.max(0, closed.size() + 1 - INTERVALS)),
                    Stream.of(new Interval(now, ended.committed(), ended.rolledBack()))).toList(), counts, answeringNow,
                    counts.servers() > last.servers() ? Counts.none(counts.port())
                            : counts.servers() < last.servers() ? away.plus(last.minus(counts)) : away);
        }

        /** Returns none where a server's whole count has come or gone, and hides the difference. */
        private Counts ended(Counts counts, int answeringNow) {
            Counts gain = counts.minus(last);
            if (gain.servers() < 0 || (gain.servers() == 0 && counts.isBelow(last))) {
                return gain.servers() == 0 && counts.servers() == 1 ? counts : Counts.none(counts.port());
            } else if (gain.servers() == 0 || answeringNow <= answering) {
                return gain; // a port that has just been deployed counts from zero
            } else if (gain.servers() == away.servers()) {
                return gain.isBelow(away) ? gain : gain.minus(away); // a restart, or else the old count is back
            }
            return Counts.none(counts.port());
        }
    }

    private volatile Map<String, Series> series = Map.of();

    /**
     * Returns at most {@value #INTERVALS} intervals, oldest first. The last one is still open.
     *
     * @param answering the number of servers whose ports are known
     */
    public List<Interval> of(Counts port, int answering) {
        return next(port, answering, Instant.now()).closed();
    }

    /** Leaves out what happened before the console started, which would show as one spike. */
    public void begin(List<Counts> ports, int answering) {
        update(ports, answering, port -> new Series(List.of(), port, answering, Counts.none(port.port())));
    }

    /** Closes the open interval, and forgets the other ports unless their servers are out of sight. */
    public void sample(List<Counts> ports, int answering, Instant now) {
        update(ports, answering, port -> next(port, answering, now));
    }

    private Series next(Counts port, int answering, Instant now) {
        Counts none = Counts.none(port.port());
        return series.getOrDefault(port.port(), new Series(List.of(), none, answering, none))
                .next(port, answering, now);
    }

    private void update(List<Counts> ports, int answering, Function<Counts, Series> next) {
        Map<String, Series> updated = new HashMap<>(series);
        updated.values().removeIf(old -> old.answering() <= answering);
        ports.forEach(port -> updated.put(port.port(), next.apply(port)));
        series = updated;
    }
}
