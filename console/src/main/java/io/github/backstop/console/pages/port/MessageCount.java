// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import io.github.backstop.console.pages.html.Format;
import io.github.backstop.console.ports.QueueSignal;
import java.util.Optional;

/**
 * A number of messages.
 *
 * @param value   negative if unknown, which must not look like an empty queue
 * @param atLeast whether counting stopped at a limit
 */
public record MessageCount(long value, boolean atLeast) {

    static final MessageCount UNKNOWN = of(-1);

    static MessageCount of(long value) {
        return new MessageCount(value, false);
    }

    static MessageCount of(Optional<QueueSignal> queue) {
        return queue.map(known -> new MessageCount(known.depth(), known.capped())).orElse(UNKNOWN);
    }

    public String text() {
        return Format.number(value) + (atLeast ? "+" : "");
    }
}
