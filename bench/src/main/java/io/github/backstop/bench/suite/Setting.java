// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.suite;

import io.github.backstop.bench.Form;
import io.github.backstop.bench.report.Report;
import io.github.backstop.bench.report.Sample;
import java.nio.file.Path;

/** What all benchmarks of a run share. */
public record Setting(Form form, Report report, Path logs) {

    private static final double MEDIAN = 0.15;
    private static final double ROUND = 2;

    /**
     * Whether figures may be printed.
     *
     * @param control a contestant against itself
     */
    static boolean steady(Sample control) {
        return Math.abs(control.median() - 1) <= MEDIAN && control.max() <= ROUND && control.min() >= 1 / ROUND;
    }
}
