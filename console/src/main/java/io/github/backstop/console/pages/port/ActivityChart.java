// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.pages.html.Format;
import io.github.backstop.fleet.ports.PortActivity;
import java.util.List;

/**
 * Stacked bars as SVG paths in a box of 120 by 20, newest on the right. Each port has its own scale.
 *
 * @param label says the same in words
 */
public record ActivityChart(String commits, String failures, String label) {

    private static final int WIDTH = 120;
    private static final int HEIGHT = 20;
    private static final int BAR = 2;

    static ActivityChart of(List<PortActivity.Interval> intervals) {
        long peak = intervals.stream().mapToLong(one -> one.commits() + one.failures()).max().orElse(0);
        StringBuilder commits = new StringBuilder();
        StringBuilder failures = new StringBuilder();
        int x = WIDTH - BAR * intervals.size();
        for (PortActivity.Interval interval : intervals) {
            long failed = height(interval.failures(), peak);
            failures.append(bar(x, HEIGHT, failed));
            commits.append(bar(x, HEIGHT - failed, height(interval.commits(), peak)));
            x += BAR;
        }
        return new ActivityChart(commits.toString(), failures.toString(),
                Format.count(intervals.stream().mapToLong(PortActivity.Interval::commits).sum(), "commit") + ", "
                + Format.count(intervals.stream().mapToLong(PortActivity.Interval::failures).sum(), "failure"));
    }

    /** One failure among thousands of commits stays visible. */
    private static long height(long count, long peak) {
        return count <= 0 ? 0 : Math.max(BAR, count * HEIGHT / peak);
    }

    private static String bar(int x, long base, long height) {
        return height == 0 ? "" : "M" + x + " " + base + "v-" + height + "h" + BAR + "v" + height + "z";
    }
}
