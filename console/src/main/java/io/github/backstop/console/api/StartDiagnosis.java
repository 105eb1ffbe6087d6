// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.fleet.member.Diagnoses;
import io.github.backstop.fleet.member.Diagnosis;
import io.github.backstop.fleet.member.FleetPort;
import jakarta.servlet.http.HttpServletRequest;
import java.util.ArrayList;
import java.util.List;

/** Lets the notice after a start say what the port's page says. The start was carried out, so its status is 200. */
final class StartDiagnosis {

    private StartDiagnosis() {
    }

    /** Names the ports that are down. There is room for the next step only if that is one port. */
    static void tell(HttpServletRequest request, List<FleetPort> started) {
        List<FleetPort> down = started.stream().filter(port -> port.worst().condition().isDown()).toList();
        List<String> sentences = new ArrayList<>();
        for (FleetPort port : down) {
            Diagnosis diagnosis = Diagnoses.of(port, port.worst());
            sentences.add(port.name() + ": " + Diagnosis.sentence(diagnosis.problem()));
            if (down.size() == 1) {
                sentences.add(Diagnosis.sentence(diagnosis.action()));
            }
        }
        if (!sentences.isEmpty()) {
            request.setAttribute(ProgressHeaders.DIAGNOSIS, String.join(" ", sentences));
        }
    }
}
