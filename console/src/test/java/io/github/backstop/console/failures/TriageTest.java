// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.dlq.management.OpenDeadLetter;
import io.github.backstop.fleet.journal.Failure;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.JournalEntries;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.journal.MessageKey;
import io.github.backstop.fleet.ports.DeliveryFigures;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.queues.MessageContent;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.failure.Variant;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenMessage;
import java.sql.SQLException;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TriageTest extends Incident {
    @Test
    void errorsOfOneLineAreSplitByTheirSqlStateAndTheWholeGroupKeepsItsId() throws Exception {
        failure = body -> new IllegalStateException(new SQLException(body.split("/")[0], body.split("/")[1]));
        startedPort("ORDERS", 5);
        sender.put("ORDERS", 5, i -> Sender.text(i < 3 ? "deadlock detected in process " + i + "/40P01"
                : "duplicate key (id)=(" + i + ")/23505"));
        awaitDepth("BOQ", 5);
        list(MessageQuery.ALL);

        List<FailureGroup> variants = messages.variants("").groups();
        assertThat(variants).extracting(group -> group.cause().variant(), FailureGroup::count).containsExactly(
                tuple(new Variant("40P01", "", "deadlock detected in process *"), 3L),
                tuple(new Variant("23505", "", "duplicate key *=*"), 2L));
        FailureGroup whole = messages.groups("").groups().get(0);
        assertThat(whole.variants()).isEqualTo(2);
        assertThat(whole.id()).isEqualTo(variants.get(0).cause().groupId());
        assertThat(list(MessageQuery.of("", whole.id()))).hasSize(5);
        assertThat(list(MessageQuery.of("", variants.get(1).id()))).hasSize(2)
                .allSatisfy(row -> assertThat(row.detail()).contains("duplicate key"));
    }

    @Test
    void aPortResendsByTheSameOriginAsAJobAndShowsTheSameFields() throws Exception {
        ListenerPortMXBean refunds = startedPort("REFUNDS", 5);
        stoppedPort("RETURNS");
        sender.put("REFUNDS", Sender.text("no JMS header names its origin"));
        awaitDepth("SHARED", 1);
        FailedMessage row = list(MessageQuery.ALL).get(0);
        fixed = true;

        assertThat(refunds.readMessage("BACKOUT", row.id(), 0).getHeaders()).containsKey("MQMD.Report")
                .isEqualTo(contents.read(row.id(), 0, VIEWER).content().headers().stream()
                        .collect(Collectors.toMap(MessageContent.Header::name, MessageContent.Header::value)));
        assertThat(row.resendTarget()).isEqualTo("REFUNDS");
        assertThatThrownBy(() -> jobs.resendOfPort("LP.RETURNS", "BACKOUT", row.id(), OPERATOR))
                .hasMessageContaining("it was sent to queue REFUNDS, not to RETURNS");
        assertThat(jobs.resendOfPort("LP.REFUNDS", "BACKOUT", row.id(), OPERATOR)).contains("to queue REFUNDS");
        await().until(processed::size, count -> count == 1);
    }

    @Test
    void theThreeMxBeansNameAndShowADeadLetterAlike() throws Exception {
        stoppedPort("ORDERS");
        sender.put("DLQ", 2, hour -> Sender.withSharedId(Sender.dead(2053, "ORDERS", "QM1", hour,
                Sender.jms("ORDERS", "<colour>red</colour>", "late"))));
        Ports ports = new Ports(MBEANS);
        DeadLetters letters = new DeadLetters(MBEANS);
        List<String> ids = list(MessageQuery.ALL).stream().map(FailedMessage::id).toList();

        assertThat(ids).hasSize(2).doesNotHaveDuplicates();
        assertThat(ports.port("LP.ORDERS").browseMessages("DEAD_LETTER", 10)).extracting(OpenMessage::getMessageId)
                .containsExactlyElementsOf(ids);
        assertThat(letters.list("LP.ORDERS", "", 10)).extracting(OpenDeadLetter::getMessageId)
                .containsExactlyElementsOf(ids);
        String shown = letters.show("LP.ORDERS", ids.get(0), 0);
        Map<String, String> ofThePort = ports.message("LP.ORDERS", "DEAD_LETTER", ids.get(0), 0).orElseThrow()
                .getHeaders();
        assertThat(contents.read(ids.get(0), 0, VIEWER).content().headers()).hasSizeGreaterThan(20)
                .allSatisfy(field -> {
                    assertThat(shown).contains(field.name() + ": " + field.value());
                    assertThat(ofThePort).containsEntry(field.name(), field.value());
                });
    }

    @Test
    void aFailureKeepsItsTraceIdAndIsCountedByItsCause() throws Exception {
        String id = "4bf92f3577b34da6a3ce929d0e0e4736";
        startedPort("ORDERS", 5);
        sender.put("ORDERS", Sender.jms("ORDERS", "<traceparent>00-" + id + "-00f067aa0ba902b7-01</traceparent>", "a"),
                Sender.jms("ORDERS", "<traceparent>00-../x</traceparent>", "b"));
        awaitDepth("BOQ", 2);

        assertThat(journal.history(HistoryQuery.latest(9).kinds(JournalEntry.Kind.FAILURE)))
                .map(entry -> entry.failure().orElseThrow()).noneMatch(one -> one.trace().contains("Trace id"))
                .extracting(Failure::traceId).containsExactly("", id);
        DeliveryFigures figures = new Ports(MBEANS).view("LP.ORDERS").figures();
        assertThat(figures.failures()).containsEntry("java.lang.IllegalStateException", 2L);
        assertThat(figures.histogram()).containsEntry("+Inf", 2L);
    }

    @Test
    void aSearchCoversTheWholeChainTheFrameAndTheBean() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", Sender.jms("ORDERS", "<shop>north</shop>", "a"), Sender.text("b"));
        FailedMessage row = list(MessageQuery.ALL).get(0);
        MessageKey key = contents.read(row.id(), 0, VIEWER).journalKey();
        new JournalEntries(MBEANS, Clock.systemUTC()).failed("LP.ORDERS", "ORDERS", key, 1, new FailureCause(
                "a.Refused", "x ".repeat(400) + "needle", "shop.Base.book(Base.java:7) at shop.Far.call(Far.java:1)"));
        journal.flush();

        for (String text : List.of("NEEDLE", "Base.book", "Far.call", "OrderBean")) {
            assertThat(list(MessageQuery.ALL.withContent("", "", text), text.equals("NEEDLE") ? OPERATOR : VIEWER))
                    .as(text).extracting(FailedMessage::id).containsExactly(row.id());
        }
        assertThat(list(MessageQuery.ALL.withContent("shop=north", "", "needle"))).hasSize(1);
        assertThat(list(MessageQuery.ALL.withContent("shop=south", "", "needle"))).isEmpty();
    }
}
