// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.command;

import io.github.backstop.qmgr.call.Traffic;

/** The traffic counters and job name in the status of every type of channel. */
public final class TrafficCells {

    /** Process and thread in hexadecimal. No channel has a thread of its own. */
    private static final String JOB_NAME = "%08X%08X".formatted(ProcessHandle.current().pid(), 0);

    private TrafficCells() {
    }

    public static Row add(Row row, Traffic traffic) {
        return row.cell("BYTSSENT", 1535, traffic.bytesSent()).cell("BYTSRCVD", 1536, traffic.bytesReceived())
                .cell("BUFSSENT", 1538, traffic.buffersSent()).cell("BUFSRCVD", 1539, traffic.buffersReceived())
                .cell("JOBNAME", 3530, JOB_NAME);
    }
}
