// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.internal.rules;

import io.github.backstop.port.internal.mode.PortMode;
import io.github.backstop.port.settings.PortSettings;

/**
 * Where a port's messages come from.
 *
 * @param nonAsf whether its sessions receive by themselves, without a connection consumer
 */
public record PortKind(Source source, boolean nonAsf) {

    /** The first three are Backstop's own consumers on IBM MQ. The last has a connection of the port beside it. */
    public enum Source { QUEUE, DURABLE_SUBSCRIPTION, NON_DURABLE_SUBSCRIPTION, WRAPPED_ADAPTER, IBM_ADAPTER }

    /** Returns which messages such a port's consumer can get. */
    public PortMode.Access access(PortSettings settings) {
        if (isQueue()) {
            return PortMode.Access.ANY;
        }
        return source == Source.IBM_ADAPTER || (isTopic() && PortMode.requested(settings).isTimed())
                ? PortMode.Access.ANY_IN_PAUSE : PortMode.Access.NEXT;
    }

    boolean isQueue() {
        return source == Source.QUEUE;
    }

    public boolean isWrapped() {
        return movesByJms() || source == Source.IBM_ADAPTER;
    }

    /** Returns whether the port can ask no queue for BOTHRESH and BOQNAME. */
    boolean movesByJms() {
        return source == Source.WRAPPED_ADAPTER;
    }

    boolean isTopic() {
        return !isQueue() && !isWrapped();
    }
}
