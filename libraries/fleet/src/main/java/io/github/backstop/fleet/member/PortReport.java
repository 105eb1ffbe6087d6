// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.common.log.Sentences;
import io.github.backstop.fleet.ports.PortStory;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.port.status.StatusDetails.Trait;
import java.util.Map;

/**
 * What one server, or several in the same condition, say about a port.
 *
 * @param reason that of any one of several
 * @param stall  why its messages do not flow; usually empty
 * @param flows  whether each has {@link FlowEvidence}
 * @param server the name of the first; empty for this one
 * @param doubts by the server's name, which is empty for this one; a server without a doubt may be left out
 */
record PortReport(String port, String application, String destination, PortCondition condition, String reason,
        String stall, boolean flows, PortFigures figures, int servers, String server, Map<String, Doubt> doubts) {

    static PortReport of(PortView port, String stall) {
        return of(port, stall, false, Doubt.NONE);
    }

    static PortReport of(PortView port, String stall, boolean flows, Doubt doubt) {
        PortCondition condition = PortCondition.of(port, stall);
        return new PortReport(port.name(), port.application(), port.destination(),
                condition, port.isStarted() ? trouble(port, condition) : PortStory.reason(port),
                stall, flows, PortFigures.of(port), 1, "", Map.of("", doubt));
    }

    PortReport with(Trait trait) {
        return new PortReport(port, application, destination, condition.with(trait), reason, stall, flows, figures,
                servers, server, doubts);
    }

    private static String trouble(PortView started, PortCondition condition) {
        String problem = started.problem();
        // Without failing messages, the cause is the problem's own.
        return started.status().cause().isEmpty() || started.failing().count() == 0 ? problem
                : Sentences.join(problem, "most frequent cause: " + condition.outline());
    }
}
