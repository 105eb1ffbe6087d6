// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.fleet.member.PortSurvey.Answer;
import io.github.backstop.fleet.ports.NoSuchPortException;
import io.github.backstop.fleet.ports.PortQuestion;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.ports.PortView;
import io.github.backstop.fleet.ports.Ports;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/**
 * What came of telling every port on every server to forget a message.
 *
 * @param known   whether any port knew the message
 * @param leftOut the ports that may still know it, each with its server
 */
public record PortErasure(boolean known, List<String> leftOut) {
    private static final Duration TIME_LIMIT = Duration.ofSeconds(20);

    public static PortErasure of(Fleet fleet, String messageId) {
        List<PortView> own = new Ports(fleet.mbeans()).list();
        FleetView view = fleet.view(own);
        List<String> leftOut = new ArrayList<>();
        if (!view.problem().isEmpty()) {
            leftOut.add("the ports of other servers");
        }
        FleetServer.gone(view.servers()).forEach(silent -> leftOut.add("the ports on " + silent.name()));
        PortSurvey survey = fleet.survey();
        Map<String, Answer<Boolean>> answers = new LinkedHashMap<>();
        fleet.servers(view.ports().stream().map(FleetPort::name).toList(), own).forEach((port, servers) -> {
            for (ServerPort one : servers) {
                if (one.server().answers()) {
                    answers.put(port + " on " + one.server().name(),
                            survey.ask(one.server(), port, "memory", PortQuestion.erase(messageId)));
                } else if (one.server().presence() == FleetServer.Presence.GONE && answered(view, one.server())) {
                    leftOut.add("the ports on " + one.server().name());
                }
            }
        });
        survey.run(TIME_LIMIT);
        boolean known = false;
        for (Map.Entry<String, Answer<Boolean>> answer : answers.entrySet()) {
            try {
                known |= answer.getValue().get();
            } catch (NoSuchPortException undeployed) {
                // Its memory has gone with it.
            } catch (TimeoutException | PortRefusedException silentOrRefusing) {
                leftOut.add(answer.getKey());
            }
        }
        return new PortErasure(known, leftOut);
    }

    /** The view is some seconds old, so a server may have fallen silent since. */
    private static boolean answered(FleetView view, FleetServer server) {
        return view.servers().stream().anyMatch(earlier -> earlier.id().equals(server.id()) && earlier.answers());
    }
}
