// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.ports.PortActivity;
import io.github.backstop.platform.recovery.PartialCommits;
import jakarta.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One server with the embedded database, whose recovery logged a refused commit before its console started. */
class PartialCommitReportsTest {
    private static final Instant BOOT = Instant.parse("2026-01-31T08:00:00.5Z");

    private final MBeanServer jmx = MBeanServerFactory.newMBeanServer();
    private final PartialCommits counts = new PartialCommits(jmx);
    private final WebhookReceiver chat = new WebhookReceiver();
    private Journal journal;
    private Fleet fleet;

    @BeforeEach
    void boot(@TempDir Path directory) {
        counts.add("BSTP5002E", BOOT);
        journal = Journal.inDirectory(directory, jmx);
        await().until(journal::flush);
        fleet = new Fleet(jmx, journal.database());
    }

    @AfterEach
    void stop() {
        fleet.close();
        journal.close();
        chat.close();
    }

    @Test
    void itIsReportedOnceWithTheServerAndTheIdAndLeavesNoAlert() {
        deployAndLook();
        passAQuarterOfAnHour();

        String server = journal.database().serverName();
        assertThat(chat.events()).containsExactly("partial_commit firing " + server);
        JsonObject body = chat.accepted.get(0);
        assertThat(body.getString("reason")).isEqualTo("BSTP5002E");
        assertThat(body.getString("text")).contains(server.replace("@", "(at)"), "BSTP5002E at 2026-01-31T08:00:00Z",
                "may be gone", "application's team must").doesNotContain("restart");
        assertThat(journal.database().transaction(AlertRows::all)).isEmpty();
        assertThat(journal.database().transaction(PartialCommitRows::isEmpty)).isTrue();
        assertThat(counts.total("BSTP5002E")).isOne();
    }

    @Test
    void laterOnesAreAddedUpForTheNextReport() {
        deployAndLook();
        counts.add("BSTP5052E", BOOT.plusSeconds(60));
        counts.add("BSTP5052E", BOOT.plusSeconds(61));
        deployAndLook();
        counts.add("BSTP5052E", BOOT.plusSeconds(120));
        counts.add("BSTP0435E", BOOT.plusSeconds(180));
        deployAndLook();
        assertThat(chat.accepted).hasSize(1);

        passAQuarterOfAnHour();

        assertThat(chat.accepted).hasSize(2);
        assertThat(chat.accepted.get(1).getString("text")).doesNotContain("BSTP5002E").contains(
                "BSTP0435E at 2026-01-31T08:03:00Z, BSTP5052E 3 times since 2026-01-31T08:01:00Z", "Do not restart");
    }

    @Test
    void aWebhookThatWasDownGetsItFromTheNextConsole() {
        chat.status = 503;
        deployAndLook();
        assertThat(chat.requests).hasValue(1);

        chat.status = 200;
        passAQuarterOfAnHour();

        assertThat(chat.accepted).singleElement().asString().contains("BSTP5002E");
    }

    private void passAQuarterOfAnHour() {
        sql("update backstop_partial_commit set reported_at = reported_at - interval '901' second");
        sql("update backstop_notification set tried_at = tried_at - interval '901' second");
        deployAndLook();
    }

    private void sql(String statement) {
        journal.database().transaction(connection -> Sql.update(connection, statement));
    }

    private void deployAndLook() {
        try (Watch watch = new Watch(jmx, fleet, journal.database(), new PortActivity(), chat.settings(30))) {
            watch.runAt(Instant.now());
        }
    }
}
