// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.server;

import io.github.backstop.ra.support.RepeatedWarnings;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** What the adapter logs, from its making until it is closed. */
public final class AdapterLog extends Handler implements AutoCloseable {
    private final Logger logger;

    private final List<String> lines = new CopyOnWriteArrayList<>();

    public AdapterLog() {
        this("io.github.backstop.ra");
    }

    public AdapterLog(String loggerName) {
        RepeatedWarnings.SHARED.flush(); // what earlier tests have logged must not silence this one
        logger = Logger.getLogger(loggerName);
        logger.addHandler(this);
    }

    public List<String> lines() {
        return lines;
    }

    @Override
    public void publish(LogRecord line) {
        lines.add(line.getMessage());
    }

    @Override
    public void flush() { }

    @Override
    public void close() {
        logger.removeHandler(this);
    }
}
