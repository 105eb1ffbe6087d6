// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.support;

import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Turns the port's log off for a test class whose thousands of failures would spend most of their time in it. */
public final class QuietPortLog implements BeforeAllCallback, AfterAllCallback {
    private final Logger log = Logger.getLogger("io.github.backstop.port");
    private Level before;

    @Override
    public void beforeAll(ExtensionContext context) {
        before = log.getLevel();
        log.setLevel(Level.OFF);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        log.setLevel(before);
    }
}
