// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.rules;

import io.github.backstop.port.config.PortSettings;
import io.github.backstop.port.state.StoppedBy;

/** A queue or a channel can be mended without the port hearing of it, so one that reconnects for ever tries again. */
public final class RestartRule {

    private RestartRule() { }

    /** @param by null if the port is not stopped */
    public static boolean restartsAfter(StoppedBy by, PortSettings settings) {
        return (by == StoppedBy.NO_PLACE_FOR_MESSAGE || by == StoppedBy.CONSUMER_FAILED)
                && settings.recoveryRetries() == Integer.MAX_VALUE;
    }
}
