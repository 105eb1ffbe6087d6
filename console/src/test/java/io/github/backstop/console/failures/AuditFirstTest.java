// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.ibm.mq.MQMessage;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.member.TestServer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the audit has at the moment when an action on named messages reaches its port, and what it has afterwards. */
@Tag("slow")
class AuditFirstTest extends Incident {
    private static final Set<String> CHANGES =
            Set.of("handleMessage", "resendMessage", "redrive", "workOn", "editAndKeep", "transferAll");

    private final List<String> announced = new CopyOnWriteArrayList<>();
    private volatile Runnable afterAnnouncement = () -> { };
    private TestServer console;
    private List<FailedMessage> rows;

    @BeforeEach
    void twoBackedOutAndOneDead() throws Exception {
        stoppedPort("ORDERS");
        putFailed("ORDERS", "BOQ", 2, i -> "order " + i);
        sender.put("DLQ", Sender.dead(2053, "ORDERS", "", 0, Sender.text("letter")));
        rows = list(MessageQuery.ALL);
        console = new TestServer(WatchedCalls.of(operation -> {
            if (CHANGES.contains(operation)) {
                announced.addAll(audited("about to be "));
                afterAnnouncement.run();
            }
        }, operation -> { }), journal, directory);
    }

    @AfterEach
    void stopConsole() {
        System.clearProperty("backstop.messages.edit");
        console.failures.close();
    }

    @Test
    void eachActionOnOneMessageIsAnnouncedAndThenReplacedByItsOutcome() {
        String letter = rows.get(0).messageId();
        String order = rows.get(1).messageId();
        String message = "POST /ports/LP.ORDERS/messages/" + order;

        for (String request : List.of("POST /ports/LP.ORDERS/dead-letters/" + letter + "/redrive",
                message + "/resend?place=BACKOUT", message + "/skip", message + "/move",
                message + "/delete?place=BACKOUT")) {
            assertThat(console.send(request)).startsWith("200");
        }

        assertThat(announced).containsExactly(letter, order, order, order, order);
        assertThat(audited("about to be ")).isEmpty();
        assertThat(audited("")).filteredOn(id -> !id.isEmpty()).containsExactlyInAnyOrderElementsOf(announced);
    }

    @Test
    void anEditAndWorkOnAQueueAreAnnouncedAndARefusalLeavesNoAnnouncement() {
        System.setProperty("backstop.messages.edit", "true");
        List<String> ids = rows.stream().map(FailedMessage::messageId).toList();

        console.failures.jobs().editAndResend(rows.get(0).id(), new byte[] {'x'}, "", false, OPERATOR);
        assertThat(console.send("POST /ports/LP.ORDERS/queue-work?verb=delete&queue=BOQ&most=1")).startsWith("200");
        assertThat(console.send("POST /ports/LP.ORDERS/queue-work?verb=move&queue=BOQ&target=TYPO")).startsWith("409");

        assertThat(announced).isEqualTo(ids);
        assertThat(audited("about to be ")).isEmpty();
        assertThat(audited("moved from")).isEmpty();
    }

    @Test
    void workOnAQueueLeavesAMessageThatOvertakesTheAnnouncedOnes() {
        MQMessage urgent = Sender.text("urgent");
        urgent.priority = 9;
        afterAnnouncement = () -> assertThatNoException().isThrownBy(() -> sender.put("BOQ", urgent));

        assertThat(console.send("POST /ports/LP.ORDERS/queue-work?verb=move&queue=BOQ&target=OTHER&most=2"))
                .contains("move of queue BOQ: 2 messages");

        assertThat(bodies("BOQ")).containsExactly("urgent");
        assertThat(audited("moved from BOQ to OTHER")).containsExactlyInAnyOrderElementsOf(announced);
    }

    private List<String> audited(String start) {
        journal.flush();
        return journal.history(HistoryQuery.latest(HistoryQuery.MAX_LIMIT).kinds(JournalEntry.Kind.ACTION)).stream()
                .filter(entry -> entry.text().startsWith(start)).map(JournalEntry::messageId).toList();
    }
}
