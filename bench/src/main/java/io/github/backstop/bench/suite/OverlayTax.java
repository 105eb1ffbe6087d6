// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.bench.suite;

import io.github.backstop.bench.report.Section;
import java.io.IOException;

/** Benchmark 1: what a delivery costs more behind a listener port, on a fake adapter. */
public final class OverlayTax implements Benchmark {

    @Override
    public Section run(Setting setting) throws IOException {
        Section section = new Section("1. The overlay");
        new FakeDeliveries(setting).run(section);
        return section;
    }
}
