// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.deadletters.RedriveWish;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What programs saw of a redrive before it became a job. */
class RedriveAsReleasedTest extends Incident {
    private static final String PORT = "LP.ORDERS";

    private final Logger log = Logger.getLogger("io.github.backstop.dlq");
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final DeadLetters letters = new DeadLetters(MBEANS);
    private Redrives redrives;

    @BeforeEach
    void threeDeadLetters() throws Exception {
        stoppedPort("ORDERS");
        sender.put("DLQ", 3, i -> Sender.dead(2053, "OTHER", "", i, Sender.text("letter")));
        redrives = new Redrives(letters, jobs);
        log.setFilter(line -> lines.add(line.getMessage()));
    }

    @AfterEach
    void stopListening() {
        log.setFilter(null);
    }

    @Test
    void aJobLogsItsBeginningItsCancelAndItsEnd() {
        redrives.start(PORT, new RedriveWish("", "", 0, 0.001, false), OPERATOR);
        eventually().until(() -> redrives.progress(PORT).redriven() == 1);
        redrives.cancel(PORT, OPERATOR);

        eventually().untilAsserted(() -> assertThat(lines).contains(
                "BSTP0620I port LP.ORDERS: " + OPERATOR.name() + " sends dead letters of queue DLQ back (all)",
                "BSTP0623I port LP.ORDERS: " + OPERATOR.name() + " has cancelled the sending back of dead letters",
                "BSTP0621I port LP.ORDERS: dead letters of queue DLQ: 1 of 3 messages were sent back; it was "
                        + "cancelled, the others are where they were"));
    }

    @Test
    void theLatestRedriveIsShownWhoeverRanIt() {
        redrives.start(PORT, new RedriveWish("", "", 1, 0, false), OPERATOR);
        eventually().until(() -> redrives.progress(PORT).state().equals("DONE"));

        letters.redrive(PORT, new RedriveWish("", "", 0, 0, false), OPERATOR.name());
        eventually().until(() -> letters.progress(PORT).get("state").equals("DONE"));

        assertThat(redrives.progress(PORT).redriven()).isEqualTo(2);
    }
}
