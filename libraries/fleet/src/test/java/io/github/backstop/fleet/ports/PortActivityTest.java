// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PortActivityTest {

    private final PortActivity activity = new PortActivity();

    private static List<PortActivity.Counts> counts(int servers, long committed, long rolledBack) {
        return List.of(new PortActivity.Counts("orders", servers, committed, rolledBack));
    }

    private void sample(List<PortActivity.Counts> ports, int answering) {
        activity.sample(ports, answering, Instant.EPOCH);
    }

    private List<String> chart(List<PortActivity.Counts> now, int answering) {
        return activity.of(now.get(0), answering).stream().map(one -> one.commits() + "/" + one.failures()).toList();
    }

    @Test
    void countsEachIntervalFromTheConsolesStartAndAcrossARedeployment() {
        activity.begin(counts(1, 1000, 0), 1);
        sample(counts(1, 1005, 2), 1);
        sample(counts(1, 3, 2), 1);

        assertThat(chart(counts(1, 3, 9), 1)).containsExactly("5/2", "3/2", "0/7");
    }

    @Test
    void countsTheBacklogThatAMissingPortCommitsOnceItIsDeployedAgain() {
        activity.begin(counts(1, 3, 0), 1);
        sample(counts(0, 0, 0), 1);
        sample(counts(1, 3, 1), 1);

        assertThat(chart(counts(1, 3, 1), 1)).containsExactly("0/0", "3/1", "0/0");
    }

    @Test
    void countsWhatAPortCommitsJustAfterItsDeploymentToAnotherServer() {
        activity.begin(counts(1, 1000, 0), 2);

        assertThat(chart(counts(2, 1040, 2), 2)).containsExactly("40/2");
    }

    @Test
    void countsWhatARestartedServerCommitsAtOnce() {
        activity.begin(counts(2, 1000, 50), 2);
        sample(counts(1, 400, 20), 1);

        assertThat(chart(counts(2, 600, 21), 2)).containsExactly("0/0", "200/1");
    }

    @Test
    void aServerThatGoesOrComesBackMakesNoSpike() {
        activity.begin(counts(2, 1000, 50), 2);
        sample(counts(1, 400, 20), 1);
        sample(counts(1, 404, 21), 1);
        sample(counts(2, 1010, 51), 2);
        sample(counts(2, 1017, 51), 2);

        assertThat(chart(counts(3, 9000, 80), 3)).containsExactly("0/0", "4/1", "6/0", "7/0", "0/0");
    }

    @Test
    void anotherServersPortMakesNoSpikeAfterAnOutageOfTheDatabase() {
        activity.begin(counts(1, 1000, 50), 2);
        sample(List.of(), 1);

        assertThat(chart(counts(1, 1004, 50), 2)).containsExactly("4/0");
    }

    @Test
    void keepsTheLatestIntervalsOnly() {
        for (long step = 1; step <= 100; step++) {
            sample(counts(1, step * step, 0), 1);
        }

        assertThat(chart(counts(1, 10_000, 0), 1)).hasSize(PortActivity.INTERVALS).endsWith("199/0", "0/0");
    }
}
