// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static io.github.backstop.fleet.queues.Action.DELETE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import io.github.backstop.console.access.PortGuard;
import io.github.backstop.console.pages.failure.MessagePages;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.PortRoles;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.PrivacyRules;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.member.TestServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One message in the trash: its page, its download and its way back. */
@Tag("slow")
class DeletedMessageTest extends Incident {
    private static final String TRASH = "ORDERS.TRASH";

    @RegisterExtension
    final PrivacyRules rules = new PrivacyRules();
    private TestServer console;

    @BeforeEach
    void port() throws Exception {
        stoppedPort("ORDERS");
        console = new TestServer(MBEANS, journal, directory);
    }

    @AfterEach
    void stopConsole() {
        console.failures.close();
    }

    private List<String> deleteOrders(int count) throws Exception {
        putFailed("ORDERS", "BOQ", count, i -> "<b>order " + i);
        List<String> ids = list(MessageQuery.ALL).stream().map(FailedMessage::messageId).toList();
        run(request(DELETE, EVERYTHING, ""));
        return ids;
    }

    @Test
    void oneIsRestoredByItsIdAndTheOthersArePurged() throws Exception {
        String id = deleteOrders(3).get(1);

        assertThat(console.send("POST /deleted-message/restore?id=" + id)).startsWith("200")
                .contains("\"action\":\"UNDO\"", "\"complete\":true");

        assertThat(bodies("BOQ")).containsExactly("<b>order 1");
        assertThat(list(MessageQuery.ALL)).extracting(FailedMessage::resendTarget).containsExactly("ORDERS");
        assertThat(console.send("POST /deleted-message/restore?id=" + id)).startsWith("404");
        advance(Duration.ofHours(73));
        awaitDepth(TRASH, 0);
        assertThat(depth("BOQ")).isOne();
    }

    @Test
    void aDeleteIsUndoneOnceEachOfItsMessagesIsRestored() throws Exception {
        List<String> ids = deleteOrders(2);
        String delete = jobs.recent().jobs().get(0).id();

        jobs.restore(ids.get(0), OPERATOR);
        assertThat(jobs.status(delete).undoneBy()).isEmpty();
        JobStatus last = jobs.restore(ids.get(1), OPERATOR);

        assertThat(jobs.status(delete).undoneBy()).isEqualTo(last.id());
        assertThat(jobs.status(delete).undoUntil()).isEmpty();
    }

    @Test
    void oneThatCouldNotBeRestoredIsNotPurgedThoughOthersHaveItsId() throws Exception {
        sender.put("BOQ", 3, i -> Sender.withSharedId(Sender.text("order " + i)));
        String shared = list(MessageQuery.ALL).get(0).messageId();
        run(request(DELETE, EVERYTHING, ""));
        String choices = console.send("POST /deleted-message/restore?id=" + shared);
        assertThat(choices).startsWith("409").contains("3 messages in the trash");
        String second = Pattern.compile("ID:\\w{48}-\\w{12}").matcher(choices).results().map(MatchResult::group)
                .toList().get(1);
        queueManager.mqsc("ALTER QLOCAL(BOQ) PUT(DISABLED)");
        assertThat(jobs.restore(second, OPERATOR).refused()).isOne();

        advance(Duration.ofHours(73));

        awaitDepth(TRASH, 1);
        await().until(() -> jobs.recent().jobs().stream().noneMatch(job -> job.state() == JobState.RUNNING));
        assertThat(contents.readDeleted(shared, 0, VIEWER).purgedAt()).isEmpty();
        queueManager.mqsc("ALTER QLOCAL(BOQ) PUT(ENABLED)");
        assertThat(jobs.restore(shared, OPERATOR).complete()).isTrue();
        assertThat(bodies("BOQ")).containsExactly("order 1");
    }

    @Test
    void itsPageShowsItsCauseAndToAnOperatorItsBody() throws Exception {
        String id = deleteOrders(2).get(0);

        MessagePages pages = new MessagePages(contents, jobs, journal);
        assertThat(pages.html("/deleted", id, Http.OPERATOR))
                .contains("shop.Refused", "order 0", "restore-message", "api/deleted-message/body", TRASH)
                .doesNotContain("order 1", "<b>order");
        assertThat(pages.html("/deleted", id, Http.VIEWER)).contains("shop.Refused")
                .doesNotContain("order 0", "restore-message");
        assertThat(console.send("GET /deleted-message/body?id=" + id)).isEqualTo("200 <b>order 0");
        assertThatThrownBy(() -> contents.downloadDeleted(id, VIEWER)).isInstanceOf(SecurityException.class);
        assertThatThrownBy(() -> jobs.restore(id, VIEWER)).isInstanceOf(SecurityException.class);
    }

    @Test
    void itIsAsConfidentialAsItsPort() throws Exception {
        String id = deleteOrders(1).get(0);

        rules.set("mask pattern order \\d");
        assertThat(body(id)).startsWith("<b>").doesNotContain("order 0");
        assertThatThrownBy(() -> contents.downloadDeleted(id, OPERATOR)).isInstanceOf(SecurityException.class);
        rules.set("allow originals\nhide port LP.ORDERS");
        assertThat(body(id)).doesNotContain("order 0");
        assertThatThrownBy(() -> contents.downloadDeleted(id, OPERATOR)).isInstanceOf(SecurityException.class);
        rules.set("allow originals\nhide port LP.REFUNDS");
        assertThat(body(id)).isEqualTo("<b>order 0");
        assertThat(contents.downloadDeleted(id, OPERATOR).bytes()).hasSize(10);
    }

    @Test
    void itNeedsARoleOnItsPortOrIfThatIsNotCertainOnEachThatItMayBelongTo() throws Exception {
        stoppedPort("REFUNDS");
        stoppedPort("RETURNS");
        putFailed("REFUNDS", "SHARED", 1, i -> "refund");
        String refund = list(MessageQuery.ALL).get(0).messageId();
        deleteOrders(1);
        sender.put("SHARED", Sender.text("whose?"));
        String unknown = list(MessageQuery.ALL).get(0).messageId();
        jobs.deleteOfPort("LP.REFUNDS", "BACKOUT", unknown, false, OPERATOR);
        list(MessageQuery.ALL);
        List<String> both = List.of("LP.REFUNDS", "LP.RETURNS");
        PortGuard guard = new PortGuard(messages, jobs, new Caller("paula", true, new PortRoles(both, both)));

        assertThat(guard.deleted(refund)).containsExactly("LP.REFUNDS");
        assertThat(guard.deleted(unknown)).hasSameElementsAs(both);
        assertThat(guard.deleted("ID:" + "33".repeat(24))).isEqualTo(PortGuard.ALL_PORTS);
        assertThat(jobs.restore(refund, OPERATOR).ports()).containsExactly("LP.REFUNDS");
    }

    @Test
    void aStoredRestoreThatIsInDoubtStillSparesItsMessage() throws Exception {
        MQMessage spared = Sender.withSharedId(Sender.text("spared"));
        MQMessage purged = Sender.withSharedId(Sender.text("purged"));
        spared.feedback = 943_430_920;
        purged.feedback = 943_430_921;
        sender.put(TRASH, spared, purged);
        String rows = Files.readString(Path.of("src/test/resources/io/github/backstop/console/trash-2/jobs.sql"));
        journal.database().transaction(connection -> Sql.update(connection, rows));
        assertThat(jobs.recent().jobs()).extracting(JobStatus::inDoubt).containsExactlyInAnyOrder(0, 1);

        advance(Duration.ofHours(73));

        awaitDepth(TRASH, 1);
        assertThat(bodies(TRASH)).containsExactly("spared");
    }

    private String body(String id) {
        return new String(contents.readDeleted(id, 100, OPERATOR).content().bytes(), StandardCharsets.UTF_8);
    }
}
