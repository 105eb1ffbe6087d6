// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import io.github.backstop.port.explain.Remedy;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the {@link Diagnosis} of servers that have fallen silent. */
public final class GoneServers {
    /** The code of the action for a server that locks no message. */
    public static final String WITHOUT_XA = "start-or-retire";
    private static final String RECONNECT =
            " or, if there was no crash, restore the connection to the console's database";

    private GoneServers() { }

    public static Diagnosis diagnosis(FleetServer server) {
        return diagnosis(List.of(server.name()), server.mayUseXa());
    }

    /** Returns one for those that may use XA, and then one for the others. */
    public static List<Diagnosis> diagnoses(List<FleetServer> servers) {
        Map<Boolean, List<String>> names = servers.stream().collect(Collectors.groupingBy(FleetServer::mayUseXa,
                Collectors.mapping(FleetServer::name, Collectors.toList())));
        return Stream.of(true, false).filter(names::containsKey).map(xa -> diagnosis(names.get(xa), xa)).toList();
    }

    private static Diagnosis diagnosis(List<String> servers, boolean xa) {
        String names = String.join(", ", servers);
        String problem = (servers.size() == 1 ? "server " + names + " is" : "servers " + names + " are")
                + " gone, and may have crashed";
        if (xa) {
            return new Diagnosis(problem, "messages of unfinished transactions there stay locked", new Advice(
                    "start-server", "start " + names + " again with the same transaction log" + RECONNECT), "");
        }
        return new Diagnosis(problem, "after a crash, unfinished messages return to their queues",
                new Advice(WITHOUT_XA, Remedy.of("start " + names + " again" + RECONNECT)
                        .then(Remedy.of("for a server that was replaced, run", "backstop retire PORT"))
                        .and(" ", "with each of its ports, which keep running elsewhere")), "");
    }
}
