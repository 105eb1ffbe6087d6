// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.check;

/**
 * How many instances a server-connection channel may have.
 *
 * @param maxChannels of the whole queue manager; {@link #UNKNOWN} except on z/OS, because only qm.ini has it
 * @param problem     why the limits could not be read; empty if they were
 */
public record ChannelLimits(String name, int maxInst, int maxInstC, int shareCnv, int maxChannels, String problem) {

    public static final int UNKNOWN = -1;

    public static ChannelLimits unread(String name, String problem) {
        return new ChannelLimits(name, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN, problem);
    }

    /** The adapter and the console share no class, so it crosses JMX as strings. */
    public String[] toRow() {
        return new String[] {name, String.valueOf(maxInst), String.valueOf(maxInstC), String.valueOf(shareCnv),
            String.valueOf(maxChannels), problem};
    }

    public static ChannelLimits ofRow(String[] row) {
        return new ChannelLimits(row[0], Integer.parseInt(row[1]), Integer.parseInt(row[2]), Integer.parseInt(row[3]),
                Integer.parseInt(row[4]), row[5]);
    }
}
