// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.StatusDetails;
import io.github.backstop.port.status.SuspectMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The column {@code facts} of a port that a message has stopped or holds up. Never change the files. */
class ReleasedFactsTest {

    @Test
    void theOutlineOfTheCauseIsReadWithAllOtherFacts() throws IOException {
        String stored = Files.readString(Path.of("src/test/resources/released/0.14.0/port-facts.txt")).strip();

        StatusDetails details = StatusDetails.read(FactsColumn.read(stored));

        PortStatus status = PortStatus.read(Map.of("condition", "STOPPED"));
        assertThat(new PortCondition(status, details, "", true, true).outline())
                .startsWith("java.lang.ArithmeticException at ").endsWith(".lambda$new$0(Incident.java:64)");
        assertThat(FactsColumn.write(details.facts())).contains(stored.split("&"));
    }

    @Test
    void theMessageThatHoldsUpAPortIsRead() throws IOException {
        String stored = Files.readString(Path.of("src/test/resources/released/0.15.0/port-facts.txt")).strip();

        StatusDetails details = StatusDetails.read(FactsColumn.read(stored));

        assertThat(details.suspect())
                .isEqualTo(new SuspectMessage("ID:414d5120", "state:22001,java.lang.NumberFormatException"));
        assertThat(FactsColumn.write(details.facts())).contains(stored.split("&"));
    }
}
