// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.fleet.ports.WaitingGroup;
import io.github.backstop.fleet.ports.WaitingMessage;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** One server's messages that wait for a retry. */
public record Waiting(
        @Schema(description = "Messages that wait for a retry on that server.") long waitingCount,
        @Schema(description = "The same by the class of the exception, or none.") Map<String, Long> waitingCauses,
        @Schema(description = "The 100 that will be moved first.") List<WaitingMessage> waitingMessages,
        @Schema(description = "Their groups, as for failed messages. Empty with cause or text.")
        List<WaitingGroup> waitingGroups,
        @Schema(description = "False while the port is paused or stopped, which puts off every move.")
        boolean clocksRun) { }
