// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.support;

import io.github.backstop.runtime.PortScheduler;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Summarises warnings and errors that repeat. The first few of a line are written, and then one line a minute with
 * their count, until a minute passes without it. Lines that differ, if only in a message id, are never merged. Thread
 * safe.
 */
public final class RepeatedWarnings {
    /** Serves the adapter's message catalogues. */
    public static final RepeatedWarnings SHARED = new RepeatedWarnings(AdapterTime.SYSTEM);

    private static final int WRITTEN = 3;
    private static final int MOST_LINES = 1000;
    private static final Duration PERIOD = Duration.ofMinutes(1);
    /** Servers put an object's default toString into their exceptions. */
    private static final Pattern IDENTITY_HASH = Pattern.compile("@\\p{XDigit}+\\b");

    private record Entry(Logger log, Level level, String text) { }

    private static final class Line {
        private final Entry first;
        private int written;
        private long withheld;

        Line(Entry first) {
            this.first = first;
        }

        Entry summary() {
            return new Entry(first.log(), first.level(), first.text() + " (repeated " + withheld
                    + " more times within " + PERIOD.toSeconds() + " s)");
        }
    }

    private final PortScheduler scheduler;
    // guarded by this
    private final Map<String, Line> lines = new HashMap<>();
    private PortScheduler.Timer timer;

    RepeatedWarnings(PortScheduler scheduler) {
        this.scheduler = scheduler;
    }

    public void log(Logger log, Level level, String text) {
        if (level.getSeverity() < Level.WARNING.getSeverity() || admits(new Entry(log, level, text))) {
            log.log(level, text);
        }
    }

    private synchronized boolean admits(Entry warning) {
        String key = IDENTITY_HASH.matcher(warning.text()).replaceAll("");
        if (lines.size() >= MOST_LINES && !lines.containsKey(key)) {
            return true;
        }
        if (timer == null) {
            timer = scheduler.schedule(PERIOD, () -> summarise(true));
        }
        Line line = lines.computeIfAbsent(key, absent -> new Line(warning));
        if (line.written < WRITTEN) {
            line.written++;
            return true;
        }
        line.withheld++;
        return false;
    }

    /** Writes the counts now and starts afresh, so that a stopped adapter leaves no timer behind. */
    public void flush() {
        summarise(false);
    }

    private void summarise(boolean goesOn) {
        endPeriod(goesOn).forEach(summary -> summary.log().log(summary.level(), summary.text()));
    }

    private synchronized List<Entry> endPeriod(boolean goesOn) {
        lines.values().removeIf(line -> line.withheld == 0);
        List<Entry> summaries = lines.values().stream().map(Line::summary).toList();
        lines.values().forEach(line -> line.withheld = 0);
        if (!goesOn) {
            lines.clear();
        }
        if (timer != null) {
            timer.cancel();
        }
        timer = lines.isEmpty() ? null : scheduler.schedule(PERIOD, () -> summarise(true));
        return summaries;
    }
}
