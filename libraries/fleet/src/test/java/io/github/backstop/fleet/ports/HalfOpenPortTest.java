// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.fleet.member.Diagnoses;
import io.github.backstop.fleet.member.FleetPort;
import java.util.Map;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;

/** A port that one message is to decide about can be stopped, and started as a whole. */
class HalfOpenPortTest {

    public interface PortMXBean {
        Map<String, String> getStatus();
    }

    private static PortView port(String state, String stoppedBy) {
        PortMXBean port = () -> Map.of("condition", state, "state", state, "stoppedBy", stoppedBy);
        return new PortAttributes(new StandardMBean(port, PortMXBean.class, true)
                .getAttributes(new String[] {"Status"})).view();
    }

    @Test
    void aHalfOpenPortHasBothButtonsAndIsNotTakenForAStartedOne() {
        PortView port = port("HALF_OPEN", "");

        assertThat(port.mayStart()).isTrue();
        assertThat(port.mayStop()).isTrue();
        assertThat(port.condition().label()).isEqualTo("Half open");
        assertThat(PortStory.look(port)).isEqualTo("changing");
    }

    @Test
    void aStopByFailuresInARowIsNamedWithWhatToDo() {
        PortView port = port("STOPPED", "SEQUENTIAL_FAILURES");

        assertThat(PortStory.look(port)).isEqualTo("stopped");
        assertThat(PortStory.stoppedBy(port.status().stoppedBy())).contains("in a row");
        assertThat(Diagnoses.of(FleetPort.alone(port)).get(0).action()).contains("Then start the port");
    }
}
