// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.fleet.journal.JournalEntry.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which commits and sightings the journal keeps, and in which order it tells them. */
abstract class MessageWayContract {

    static final String PORT = "LP.ORDERS";
    static final String GENERATED = "ID:414d5120" + "0".repeat(39);

    @TempDir
    Path directory;
    TestConsole console;

    abstract Store store();

    @BeforeEach
    void deploy() {
        console = new TestConsole("one", store(), directory).deploy();
    }

    @AfterEach
    void stop() {
        console.close();
    }

    @Test
    void aServerThatStartsLearnsOfOldFailuresAndHearsOfNoHealthyMessage() {
        IntStream.range(0, 1200).forEach(i -> console.ports.failed(TestConsole.key("ID:" + i, "t" + i, "a"), 1, "no"));
        console.restart();
        console.ports.event(PORT, "BSTP0001I", "started");
        console.prune();

        assertThat(IntStream.range(2000, 4000)).noneMatch(i -> commit(PORT, "ID:" + i, "t" + i, "a", 1));
        List.of(0, 199, 200, 1199).forEach(i -> commit(PORT, "ID:" + i, "t" + i, "a", 1));
        assertThat(committed()).containsExactly("ID:1199", "ID:200", "ID:199", "ID:0");
    }

    @Test
    void aCommitBeforeTheConsoleHasStartedEndsTheHistoryToo() {
        console.ports.failed(TestConsole.key("ID:failed", "10", "a"), 1, "no");
        console.close();
        console = new TestConsole("one", store(), directory);
        console.ports.event(PORT, "BSTP0001I", "started");

        IntStream.range(0, 6000).forEach(i -> commit(PORT, "ID:" + i, "t" + i, "a", 1));
        commit(PORT, "ID:failed", "10", "a", 1);
        console.deploy();

        await().untilAsserted(() -> assertThat(committed()).containsExactly("ID:failed"));
        assertThat(console.journal.status().dropped()).isZero();
    }

    @Test
    void onlyTheMessageThatFailedGetsACommit() {
        console.ports.failed(TestConsole.key("ID:own", "10", "a"), 1, "no");
        console.ports.failed(TestConsole.key(GENERATED + 1, "20", "b"), 1, "no");

        commit(PORT, "ID:own", "10", "a twin", 1);
        commit(PORT, "ID:own", "11", "a", 2);
        commit(PORT, GENERATED + 1, "20", "a twin", 1);
        commit(PORT, GENERATED + 2, "20", "b", 1); // the same text, put in the same hundredth of a second
        commit("LP.OTHER.SUBSCRIBER", GENERATED + 1, "20", "b", 1);
        commit(PORT, GENERATED + 3, "30", "rolled back with its batch", 2);
        assertThat(committed()).isEmpty();

        commit("LP.SAME.QUEUE", "ID:own", "10", "a", 2);
        console.journal.idsChanged(Map.of(GENERATED + 4, GENERATED + 1));
        commit(PORT, GENERATED + 4, "20", "b", 1);
        assertThat(committed()).containsExactly(GENERATED + 4, "ID:own");
    }

    @Test
    void aCopyBehindAWrappedAdapterEndsTheHistoryOfTheMessageThatFailed() {
        console.ports.failed(new MessageKey("ID:failed", ""), 1, "no");
        console.ports.copied(PORT, "ID:failed", "ID:resent");
        console.ports.copied(PORT, "ID:healthy", "ID:skipped");

        List.of("ID:resent", "ID:skipped").forEach(id -> console.ports.committedCopy(PORT, id));

        assertThat(committed()).containsExactly("ID:resent");
        assertThat(pageByPage("ID:failed")).containsExactly(Kind.COMMIT, Kind.FAILURE);
    }

    @Test
    void aReportReplacesASightingAndAnActionThatIsWrittenLateKeepsItsPlace() {
        console.ports.failed(TestConsole.key("ID:1", "10", "a"), 1, "no");
        List<Sighting> seen = List.of(new Sighting(console.written().history(HistoryQuery.latest(1)).get(0), "ID:1",
                "backout", "BOQ", Set.of("BOQ")));
        console.journal.found(seen);
        console.journal.found(seen);
        assertThat(console.texts(Kind.MOVE)).singleElement().asString().contains("was found on backout queue BOQ");

        console.ports.moved(PORT, "ID:1", "was set aside", "BOQ");
        console.journal.found(seen);
        console.advance(Duration.ofSeconds(2));
        commit(PORT, "ID:1", "10", "a", 1);
        console.journal.audit(new OperatorAction("olga", PORT, "job", "resent", List.of("ID:1"))
                .moving(TestConsole.START.plusSeconds(1), "ORDERS"));

        assertThat(console.texts(Kind.MOVE)).containsExactly("resent", "message ID:1 was set aside");
        assertThat(pageByPage("ID:1")).containsExactly(Kind.COMMIT, Kind.ACTION, Kind.MOVE, Kind.FAILURE);
    }

    @Test
    void aMoveThatAnOperatorReportsReplacesASightingAndFollowsTheMoveThatChangedTheId() {
        console.ports.failed(TestConsole.key("ID:1", "10", "a"), 1, "no");
        JournalEntry failure = console.written().history(HistoryQuery.latest(1)).get(0);
        console.advance(Duration.ofSeconds(2));
        console.ports.moved(PORT, "ID:1", "was set aside", "DLQ");
        console.written().idsChanged(Map.of("ID:2", "ID:1"));
        console.advance(Duration.ofSeconds(2));
        console.journal.found(List.of(new Sighting(failure, "ID:2", "backout", "BOQ", Set.of("BOQ"))));
        assertThat(console.texts(Kind.MOVE)).hasSize(2);

        int added = console.journal.reported("olga", Stream.of("ID:2", "ID:healthy")
                .map(id -> new ReportedMove(new MessageKey(id, ""), TestConsole.START, "moved to BOQ", "BOQ"))
                .toList());

        assertThat(added).isOne();
        assertThat(pageByPage("ID:1")).containsExactly(Kind.ACTION, Kind.MOVE, Kind.FAILURE);
    }

    @Test
    void aQueueThatAMoveOnlyMentionsIsNotItsTarget() {
        console.ports.failed(TestConsole.key("ID:1", "10", "a"), 1, "no");
        JournalEntry failure = console.written().history(HistoryQuery.latest(1)).get(0);
        console.ports.moved(PORT, "ID:1", "was moved to DLQ, as BOQ was full", "DLQ");

        console.written().found(List.of(new Sighting(failure, "ID:1", "backout", "BOQ", Set.of("BOQ"))));

        assertThat(console.texts(Kind.MOVE)).hasSize(2).first().asString().contains("was found on backout queue BOQ");
    }

    @Test
    void aReturnThatNobodyHasReportedGetsAnEntryUntilSomebodyDoes() {
        MessageKey message = TestConsole.key("ID:1", "10", "a");
        console.ports.failed(message, 1, "no");
        console.advance(Duration.ofSeconds(1));
        console.ports.moved(PORT, "ID:1", "was moved", "BOQ");
        console.advance(Duration.ofSeconds(2));
        console.ports.failed(TestConsole.key("ID:1", "11", "another with this id"), 1, "no");
        console.ports.failed(message, 2, "on a server whose clock is ahead");
        assertThat(pageByPage("ID:1")).containsExactly(Kind.FAILURE, Kind.FAILURE, Kind.MOVE, Kind.FAILURE);

        console.advance(Duration.ofSeconds(1));
        console.ports.moved(PORT, "ID:1", "was moved", "BOQ");
        console.advance(Duration.ofSeconds(2));
        commit(PORT, "ID:1", "10", "a", 1);
        assertThat(pageByPage("ID:1")).startsWith(Kind.COMMIT, Kind.MOVE, Kind.MOVE, Kind.FAILURE);

        console.journal.audit(new OperatorAction("olga", PORT, "", "resent", List.of("ID:1"))
                .moving(TestConsole.START.plusSeconds(5), "ORDERS"));
        assertThat(pageByPage("ID:1")).startsWith(Kind.COMMIT, Kind.ACTION, Kind.MOVE, Kind.FAILURE);
    }

    /** Never change these files. */
    @Test
    void readsTheRowsAndTheSpoolOfTheFirstReleaseWithCommits() throws Exception {
        console.sql(resource("way-1.sql"));
        console.close();
        Files.writeString(directory.resolve("a.spool1"), resource("way-1.spool1"));
        console.deploy().written();

        assertThat(pageByPage("ID:1")).containsExactly(Kind.COMMIT, Kind.ACTION, Kind.COMMIT, Kind.ACTION, Kind.MOVE,
                Kind.FAILURE);
        assertThat(console.texts(Kind.MOVE)).hasSize(3);
    }

    /** Never change these files. */
    @Test
    void readsTheFirstMovesThatHaveATarget() throws Exception {
        console.sql(resource("target-1.sql"));
        console.close();
        Files.writeString(directory.resolve("a.spool1"), resource("target-1.spool1"));
        Journal journal = console.deploy().written();

        assertThat(journal.lastQueue(Set.of("ID:1"))).contains("BOQ");
        assertThat(journal.lastQueue(journal.allIds("ID:3"))).contains("DLQ");
        assertThat(journal.lastQueue(Set.of("ID:4"))).contains("BOQ");
        try (Connection connection = console.store.connect()) {
            assertThat(Sql.query(connection, "select origin_queue from backstop_entry where message_id = 'ID:4'",
                    row -> row.getString(1))).as("the input queue that an operator has cleared")
                    .containsExactly("ORDERS");
        }
    }

    private String resource(String name) throws IOException {
        try (InputStream in = getClass().getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private List<Kind> pageByPage(String id) {
        List<Kind> kinds = new ArrayList<>();
        List<JournalEntry> page = console.written().history(HistoryQuery.latest(1).messageId(id));
        while (!page.isEmpty()) {
            kinds.add(page.get(0).kind());
            page = console.journal.history(HistoryQuery.latest(1).messageId(id).before(page.get(0).id()));
        }
        return kinds;
    }

    boolean commit(String port, String id, String putTime, String body, int delivery) {
        return console.ports.committed(port, id, Map.of("putTime", putTime, "text", body), delivery);
    }

    List<String> committed() {
        return console.written().history(HistoryQuery.latest(100).kinds(Kind.COMMIT)).stream()
                .map(JournalEntry::messageId).toList();
    }


}
