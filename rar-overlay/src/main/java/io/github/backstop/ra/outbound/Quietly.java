// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import io.github.backstop.ra.mq.MqFailure;
import io.github.backstop.ra.support.AdapterMessage;
import io.github.backstop.ra.support.ContextLoader;

/** Closes what the queue manager would close by itself with the connection. */
final class Quietly {
    private Quietly() { }

    static void close(AutoCloseable resource) {
        try {
            ContextLoader.callAsAdapter(() -> {
                resource.close();
                return null;
            });
        } catch (Exception e) {
            AdapterMessage.CLOSE_FAILED.debug("-", "a handle", MqFailure.of(e).text());
        }
    }
}
