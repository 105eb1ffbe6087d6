// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.api.model.Port;
import io.github.backstop.console.api.model.PortMember;
import io.github.backstop.console.pages.html.Templates;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.testing.FakeMembers;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.ports.QueueSignal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;

/** A port that reads a whole queue manager group. */
class MembersTest {
    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    private static QueueSignal input(String member, int depth) {
        return new QueueSignal("INPUT", "Q", "Q", member, member + "_id", depth, false, null, Instant.EPOCH, -1,
                Optional.empty());
    }

    @Test
    void thePageAndTheApiShowEachMemberAndAddUpTheirDepths() throws Exception {
        new FakePort("LP", "STARTED").in(server);
        FakeMembers.register(server, "LP");
        PortSignals read = new Ports(server).signals().get(0);
        PortSignals port = new PortSignals(read.view(), Map.of(), Map.of(), null,
                List.of(input("QM1", 3), input("QM2", 2000)), read.members());

        Http http = Http.get("", null);
        Templates.send(http.response(), new View("port/members", port));

        assertThat(http.body.toString()).containsSubsequence("QM1", "Reading", ">3<", "only this member", "QM2",
                "Unavailable", ">2,000<", "b(1414)", "&lt;b&gt;no answer");
        assertThat(Port.of(port, FleetPort.alone(port.view())).inputDepth()).isEqualTo(2003);
        assertThat(Port.of(port, FleetPort.alone(port.view())).members())
                .extracting(PortMember::inputDepth).containsExactly(3L, 2000L);
    }
}
