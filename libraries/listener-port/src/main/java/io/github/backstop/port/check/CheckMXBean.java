// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

/** What the console asks of a port for {@code backstop check}, as {@code io.github.backstop:type=Check,name="..."}. */
public interface CheckMXBean {

    /** Returns the rows of the {@link Finding}s about the port alone. Asks the queue manager. */
    String[][] checkPort();

    /** Reads the server's set-up once, and returns the rows of a {@link ServerReport} for ports of this adapter. */
    String[][] checkServer(String[] ports);

    /** Tells the copies of the adapter on a server apart, each of which can check only its own ports. */
    String getAdapterId();

    /** Names the port's queue with its queue manager; empty for a topic or another provider. */
    String getQueue();

    /** Returns the row of the port's {@link ChannelUse}; empty if it has no channel. Needs no network. */
    String[] channelUse();

    /** Returns the row of its channel's {@link ChannelLimits}. Asks the queue manager. */
    String[] channelLimits();
}
