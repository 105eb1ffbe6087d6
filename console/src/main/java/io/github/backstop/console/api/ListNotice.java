// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.QueueSignal;
import java.util.Locale;
import java.util.Optional;

/** Tells the reader of a full list that the queue holds more. */
final class ListNotice {

    private ListNotice() {
    }

    /** Returns null if the list is known to be complete. */
    static String of(int listed, PortSignals port, String place) {
        // the depth of the dead-letter queue includes other ports' messages, which the list leaves out
        Optional<QueueSignal> queue = port.queue(place.isBlank() ? "INPUT" : place.strip().toUpperCase(Locale.ROOT))
                .filter(found -> !found.place().equals("DEAD_LETTER") && !found.capped() && found.depth() >= listed);
        if (queue.isEmpty()) {
            return uncounted(listed);
        }
        return queue.get().depth() == listed ? null
                : ProgressHeaders.notice("Showing %,d of %,d messages.", listed, queue.get().depth());
    }

    static String uncounted(int listed) {
        if (listed == 1) {
            return ProgressHeaders.notice("Showing the first message; there may be more.");
        }
        return ProgressHeaders.notice("Showing the first %,d messages; there may be more.", listed);
    }
}
