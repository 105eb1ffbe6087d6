// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.server;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Gives a minute to each wait of this module that names no limit. On a busy machine, loading IBM's client can take
 * most of Awaitility's ten seconds.
 */
public final class Patience implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(Duration.ofMinutes(1));
    }
}
