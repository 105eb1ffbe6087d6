// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.ports.Ports;
import java.time.Instant;
import java.util.Map;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class WaitingApiTest {
    @RegisterExtension
    static final ApiRuntime API = new ApiRuntime();

    /** Has neither the attributes nor the operations of retryFor. */
    public interface OlderPortMXBean {
        String getName();
    }

    @Test
    void onAnOlderAdapterNothingWaitsAndAnActionSaysWhyItFails() throws Exception {
        API.server.registerMBean(new StandardMBean((OlderPortMXBean) () -> "old", OlderPortMXBean.class, true),
                new ObjectName("io.github.backstop:type=ListenerPort,name=\"old\""));

        assertThat(API.send("GET /waiting-messages?port=old").body.toString())
                .isEqualTo("{\"waitingCount\":0,\"waitingCauses\":{},\"waitingMessages\":[],\"waitingGroups\":[],"
                        + "\"clocksRun\":true}");
        Http refused = API.send("POST /retry-waiting?port=old&id=ID:1");
        assertThat(refused.status).isEqualTo(409);
        assertThat(refused.body.toString()).contains("older release");
    }

    /** Groups by class, as 0.5.0 does. */
    public interface ByClassMXBean {
        Map<String, Long> getWaitingCauses();

        default int endWaiting(String exceptionClass, long asOfMillis, boolean move, String operator) {
            return getWaitingCauses().getOrDefault(exceptionClass, 0L).intValue();
        }
    }

    @Test
    void anAdapterThatGroupsByClassKeepsItsGroupsAndRefusesAnId() throws Exception {
        API.server.registerMBean((ByClassMXBean) () -> Map.of("shop.NoStock", 2L),
                new ObjectName("io.github.backstop:type=ListenerPort,name=\"old\""));
        Ports ports = new Ports(API.server);

        assertThat(ports.endWaiting("old", ports.waiting("old").groups().get(0).id(), Instant.EPOCH, true, "olga"))
                .isEqualTo(2);
        assertThatThrownBy(() -> ports.endWaiting("old", "5c1e0f6a9b2d3c47", Instant.EPOCH, true, "olga"))
                .hasMessageContaining("older release");
    }

    @Test
    void onlyAValidRequestReachesThePortWhichLearnsTheOperator() throws Exception {
        FakePort port = new FakePort("orders", "STARTED").in(API.server);
        String move = "POST /move-waiting?port=orders&id=" + "a".repeat(48);

        assertThat(API.send(move + "&server=nobody").status).isEqualTo(404);
        assertThat(API.send("POST /move-waiting?port=typo&id=1").status).isEqualTo(404);
        assertThat(API.send("POST /move-waiting?id=1").status).isEqualTo(400);
        assertThat(port.asked).isEmpty();

        assertThat(API.send(move).status).isEqualTo(200);
        assertThat(port.asked).singleElement().asString().startsWith("moveWaiting[ID:" + "a".repeat(48) + ", alice");
    }
}
