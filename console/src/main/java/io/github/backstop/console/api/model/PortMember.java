// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api.model;

import io.github.backstop.fleet.ports.MemberView;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.QueueSignal;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** One queue manager of a port that reads a whole group. */
public record PortMember(
        @Schema(description = "Its name; empty if it has never answered.") String queueManager,
        @Schema(description = "Its addresses, separated by commas.") String addresses,
        @Schema(description = "Whether the port reads it.", enumeration = {"READING", "UNAVAILABLE", "IDLE"})
        String state,
        @Schema(description = "Why it is unavailable; otherwise empty.") String problem,
        @Schema(description = "Whether redrives work on this member.") boolean primary,
        @Schema(description = "Messages on its input queue; null if unknown.", nullable = true) Long inputDepth,
        @Schema(description = "Messages on its backout queue; null if unknown.", nullable = true) Long backoutDepth) {

    static PortMember of(MemberView member, PortSignals port) {
        return new PortMember(member.queueManager(), member.addresses(), member.state(), member.problem(),
                member.primary(), port.queue("INPUT", member).map(QueueSignal::depth).orElse(null),
                port.queue("BACKOUT", member).map(QueueSignal::depth).orElse(null));
    }
}
