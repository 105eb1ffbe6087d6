// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** What the data source logs during a test. */
public final class LoggedLines implements BeforeEachCallback, AfterEachCallback {
    private static final Logger LOG = Logger.getLogger("io.github.backstop.jdbc");

    private final List<String> lines = new CopyOnWriteArrayList<>();

    @Override
    public void beforeEach(ExtensionContext context) {
        LOG.setFilter(line -> lines.add(line.getMessage()));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        LOG.setFilter(null);
    }

    public List<String> lines() {
        return lines;
    }
}
