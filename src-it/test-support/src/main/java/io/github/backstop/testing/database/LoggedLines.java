// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** What a logger writes during a test; by default, the data source's. */
public final class LoggedLines implements BeforeEachCallback, AfterEachCallback {
    private final Logger logger;
    private final List<String> lines = new CopyOnWriteArrayList<>();

    public LoggedLines() {
        this("io.github.backstop.jdbc");
    }

    public LoggedLines(String loggerName) {
        logger = Logger.getLogger(loggerName);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        logger.setFilter(line -> lines.add(line.getMessage()));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        logger.setFilter(null);
    }

    public List<String> lines() {
        return lines;
    }
}
