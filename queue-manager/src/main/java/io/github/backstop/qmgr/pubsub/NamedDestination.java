// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.pubsub;

import io.github.backstop.qmgr.queue.LocalQueue;
import io.github.backstop.qmgr.queue.Rendition;
import java.util.function.UnaryOperator;

/**
 * DEST and DESTQMGR of a subscription whose destination is an alias or a remote queue. The names are resolved for each
 * publication, so a change of the definitions takes effect at once.
 */
public record NamedDestination(String queue, String queueManager) {

    /**
     * Where the names lead at the moment.
     *
     * @param form adds the transmission header if {@code queue} is a transmission queue
     */
    public record Route(LocalQueue queue, UnaryOperator<Rendition> form, boolean putInhibited) {
    }
}
