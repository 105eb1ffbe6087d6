// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.internal.check;

import io.github.backstop.port.internal.check.ChannelLimits;
import io.github.backstop.port.internal.check.ChannelUse;
import io.github.backstop.port.internal.check.Finding;
import io.github.backstop.port.internal.check.NodeId;

/** What the console asks of a port for {@code backstop check}, as {@code io.github.backstop:type=Check,name="..."}. */
public interface CheckMXBean {

    /** Returns the rows of the {@link Finding}s about the port and its server. Asks the queue manager. */
    String[][] check();

    /** Names the port's queue with its queue manager; empty for a topic or another provider. */
    String getQueue();

    /** Returns the row of the port's {@link ChannelUse}; empty if it has no channel. Needs no network. */
    String[] channelUse();

    /** Returns the row of its channel's {@link ChannelLimits}. Asks the queue manager. */
    String[] channelLimits();

    /** Returns the row of its server's {@link NodeId}; empty if that has none. */
    String[] nodeId();
}
