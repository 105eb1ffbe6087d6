// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.api.http.ProgressHeaders;
import io.github.backstop.console.security.Caller;
import io.github.backstop.fleet.member.Diagnoses;
import io.github.backstop.fleet.member.Diagnosis;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.member.FleetView;
import io.github.backstop.fleet.ports.NoSuchPortException;
import java.util.List;
import java.util.function.Supplier;

/** Tells of the ports that should run and do not, on the routes that know only deployed ones. */
final class MissingPorts {

    private MissingPorts() {
    }

    /** A list of what runs would look healthy without this. Returns null if no port is missing. */
    static String notice(FleetView view, Caller caller) {
        List<String> names = view.missing().stream().map(FleetPort::name).filter(caller::sees).toList();
        return names.isEmpty() ? null : ProgressHeaders.notice("The list leaves out what no server runs, which "
                + "\"ports --fleet\" shows: %s", String.join(", ", names));
    }

    /** Runs a request about a port, so that a missing one is not mistaken for a misspelt name. */
    static <T> T explaining(Fleet fleet, Supplier<T> request) {
        try {
            return request.get();
        } catch (NoSuchPortException absent) {
            throw explained(fleet, absent);
        }
    }

    static NoSuchPortException explained(Fleet fleet, NoSuchPortException absent) {
        return fleet.view().missing().stream().filter(port -> port.name().equals(absent.getMessage())).findFirst()
                .map(port -> new NoSuchPortException(port.name() + ". The port is missing: no server runs it, and "
                        + "nobody has retired it. " + (port.refusal().isEmpty()
                                ? Diagnosis.sentence(Diagnoses.of(port, port.worst()).action())
                                : port.refusal())))
                .orElse(absent);
    }
}
