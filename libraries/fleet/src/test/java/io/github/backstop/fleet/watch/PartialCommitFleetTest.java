// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.platform.recovery.PartialCommits;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two servers report partial commits through PostgreSQL, in virtual time. */
@Tag("console")
class PartialCommitFleetTest {
    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();

    /** It is far from dividing 15 minutes, so that the real time which passes in the database decides nothing. */
    private static final Duration STEP = Duration.ofMinutes(4);
    private static final Pattern TALLY = Pattern.compile("BSTP\\w+ (?:at|(\\d+) times)");

    private final WebhookReceiver chat = new WebhookReceiver();
    private Instant now = Instant.parse("2026-01-31T08:00:00Z");
    private Server one;
    private Server two;

    private final class Server {
        private final String name;
        private final Journal journal;
        private PartialCommits counts;
        private Outbox outbox;
        private PartialCommitReports reports;
        private long logged;

        Server(String name, Path directory) {
            this.name = name;
            journal = POSTGRES.journal(name, MBeanServerFactory.newMBeanServer(), directory);
            restart();
        }

        void restart() {
            counts = new PartialCommits(MBeanServerFactory.newMBeanServer());
            outbox = new Outbox(journal.database(), new Webhook(chat.settings(0).webhook().orElseThrow()));
            reports = new PartialCommitReports(counts, journal.database(), outbox, chat.settings(30));
        }

        void log(String logId) {
            counts.add(logId, now);
            logged++;
        }

        void look() {
            reports.check(true, now);
            try {
                outbox.send(now);
            } catch (JournalUnavailableException down) {
                // it has sent what waits in memory
            }
        }

        List<JsonObject> told() {
            return chat.accepted.stream().filter(body -> body.getString("subject").equals(name)).toList();
        }
    }

    @BeforeEach
    void start(@TempDir Path directory) {
        one = new Server("one", directory);
        two = new Server("two", directory);
    }

    @AfterEach
    void stop() {
        one.journal.close();
        two.journal.close();
        chat.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void eachIsToldOnceAndNeverTooSoonThroughRestartsAndOutages(int seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 100; step++) {
            boolean databaseDown = random.nextInt(3) == 0;
            cutDatabase(databaseDown);
            chat.status = !databaseDown && random.nextInt(4) == 0 ? 503 : 200;
            Server server = random.nextBoolean() ? one : two;
            for (int lines = random.nextInt(3); lines > 0; lines--) {
                server.log(PartialCommits.LOG_IDS.get(random.nextInt(PartialCommits.LOG_IDS.size())));
            }
            pass(1, one, two);
            if (!databaseDown && random.nextInt(4) == 0) {
                server.restart();
                server.look();
            }
        }
        cutDatabase(false);
        chat.status = 200;
        pass(10, one, two);

        assertToldOfAll(one);
        assertToldOfAll(two);
    }

    @Test
    void aServerReportsWhileTheDatabaseIsDown() {
        cutDatabase(true);
        one.log("BSTP5052E");

        pass(2, one);

        assertThat(chat.events()).containsExactly("partial_commit firing one");
    }

    @Test
    void aRestartedServerWaitsForTheDatabasesFirstAnswer() {
        one.log("BSTP5002E");
        pass(1, one);
        one.restart();
        one.log("BSTP5001E");

        one.reports.check(false, now);
        pass(4, one);

        assertToldOfAll(one);
    }

    @Test
    void anotherServerReportsWhatADeadOneHadToHoldBack() {
        one.log("BSTP5002E");
        pass(1, one);
        one.log("BSTP5001E");
        one.log("BSTP5001E");
        pass(1, one);

        pass(4, two);

        assertToldOfAll(one);
    }

    /** The file has the table at the death of "one" above. Never change it. */
    @Test
    void whatAReleaseHeldBackIsReported() throws IOException {
        POSTGRES.sql("drop table backstop_partial_commit");
        POSTGRES.sql(Files.readString(Path.of("src/test/resources/released/0.11.0/partial-commits.sql")));
        POSTGRES.sql("update backstop_partial_commit set reported_at = now() where reported_at is not null");
        pass(4, two);
        assertThat(chat.accepted).isEmpty();

        pass(1, two);

        assertThat(one.told()).singleElement().asString().contains("log: BSTP5001E 2 times since 2026-01-31T08:04");
    }

    private static void assertToldOfAll(Server server) {
        long told = 0;
        Instant allowed = Instant.MIN;
        for (JsonObject body : server.told()) {
            told += TALLY.matcher(body.getString("text")).results()
                    .mapToLong(tally -> tally.group(1) == null ? 1 : Long.parseLong(tally.group(1))).sum();
        }
        for (Instant time : server.told().stream().map(body -> Instant.parse(body.getString("time"))).sorted()
                .toList()) {
            assertThat(time).as("a report of " + server.name).isAfterOrEqualTo(allowed);
            allowed = time.plus(Duration.ofMinutes(15));
        }
        assertThat(told).isPositive().isEqualTo(server.logged);
    }

    private static void cutDatabase(boolean down) {
        POSTGRES.cut("one", down);
        POSTGRES.cut("two", down);
    }

    private void pass(int steps, Server... running) {
        String earlier = " - interval '" + STEP.toSeconds() + "' second;";
        for (int step = 0; step < steps; step++) {
            now = now.plus(STEP);
            POSTGRES.sql("update backstop_partial_commit set reported_at = reported_at" + earlier
                    + "update backstop_notification set tried_at = tried_at" + earlier);
            List.of(running).forEach(Server::look);
        }
    }
}
