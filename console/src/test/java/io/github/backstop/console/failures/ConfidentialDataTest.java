// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.console.api.model.PortMessage;
import io.github.backstop.console.deadletters.DeadLetters;
import io.github.backstop.console.privacy.LimitedView;
import io.github.backstop.console.testing.PrivacyRules;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.port.management.OpenHistoryEntry;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The bean quotes the body in its exception, and the body holds a card number. */
@Tag("slow")
class ConfidentialDataTest extends Incident {
    private static final String CARD = "4111111111111111";
    private static final String PART = "41111111";

    @RegisterExtension
    final PrivacyRules rules = new PrivacyRules();

    @Test
    void aMaskedValueIsNeitherShownNorFoundNorStored() throws Exception {
        rules.set("mask card-numbers", "mask field pin");
        FailedMessage row = failOne();
        Ports ports = new Ports(MBEANS);
        sender.put("DLQ", Sender.dead(2053, "ORDERS", "QM1", 1, Sender.jms("ORDERS", "<pin>" + PART + "</pin>", CARD)));
        String dead = list(MessageQuery.ALL).stream().filter(FailedMessage::deadLetter).findFirst().orElseThrow().id();

        assertThat(bodies("BOQ")).containsExactly("card ****************");
        assertThat(contents.read(row.id(), 17, OPERATOR).content().bytes()).asString(StandardCharsets.UTF_8)
                .as("a preview that ends inside the number").isEqualTo("card ************");
        assertThat(new DeadLetters(MBEANS).show("LP.ORDERS", dead, 12)).contains("usr.pin: ********", "2a")
                .doesNotContain(PART);
        assertThat(everything(row, ports).toString()).contains("cannot parse: card ****").doesNotContain(PART);
        assertThat(readByPort(ports, row.id(), 17))
                .contains("body=card ************,").doesNotContain(PART);
        for (MessageQuery query : List.of(text(CARD), MessageQuery.ALL.withContent("pin=" + PART, "", ""),
                MessageQuery.ALL.withContent("", PART, ""))) {
            assertThat(list(query)).as(query.toString()).isEmpty();
        }
        assertThat(list(text("card"))).hasSize(1);

        rules.set("mask field other");
        assertThat(journal.history(HistoryQuery.latest(100)).toString()).doesNotContain(PART);
        assertThat(bodies("BOQ")).as("the message itself").containsExactly("card " + CARD);
    }

    @Test
    void aHiddenPortShowsNoBodyAndNoExceptionText() throws Exception {
        rules.set("hide port LP.ORDERS", "allow originals");
        FailedMessage row = failOne();
        Ports ports = new Ports(MBEANS);
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        assertThat(everything(row, ports).toString()).contains("IllegalStateException: (text hidden)")
                .doesNotContain("cannot parse", CARD);
        assertThat(contents.read(row.id(), 4, OPERATOR).content().bytes()).asString(StandardCharsets.UTF_8)
                .isEqualTo("****");
        assertThat(bodies("BOQ").toString() + readByPort(ports, row.id(), 99))
                .doesNotContain("card", CARD);
        assertThat(list(text(CARD))).isEmpty();
        assertThat(list(MessageQuery.ALL.withContent("", "card", ""))).isEmpty();
        assertThatThrownBy(() -> contents.download(row.id(), out, OPERATOR)).hasMessageContaining("hides");
        assertThatThrownBy(() -> contents.export(EVERYTHING, "backstop", out, OPERATOR)).hasMessageContaining("hides");

        rules.set("hide port LP.OTHER");
        assertThat(journal.history(HistoryQuery.latest(100)).toString()).as("stored").doesNotContain(CARD);
        contents.download(row.id(), out, OPERATOR);
        assertThat(out).hasToString("card " + CARD);
    }

    @Test
    void aDownloadThatTheMasksRefuseIsNotLoggedAsAMissingRole() throws Exception {
        rules.set("mask card-numbers");
        String id = failOne().id();
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        Logger logger = Logger.getLogger("io.github.backstop");
        logger.addHandler(handler);
        try (TestServer console = new TestServer(MBEANS, journal, directory)) {
            assertThat(console.send("GET /failed-message/body?id=" + id)).startsWith("403");
        } finally {
            logger.removeHandler(handler);
        }

        handler.flush();
        assertThat(log.toString(StandardCharsets.UTF_8)).contains("allow originals").doesNotContain("BSTP0256W");
    }

    @Test
    void hidingAPortCoversItsOldEntries() throws Exception {
        failOne();
        rules.set("hide port LP.*");

        assertThat(journal.history(HistoryQuery.latest(100)).toString()).contains("IllegalStateException")
                .doesNotContain("cannot parse");
    }

    @Test
    void aMaskDoesNotChangeWhereAResendGoes() throws Exception {
        rules.set("mask pattern REFUNDS");
        stoppedPort("REFUNDS");
        stoppedPort("RETURNS");
        sender.put("SHARED", Sender.jms("REFUNDS", "", "late"));

        assertThat(list(MessageQuery.ALL)).extracting(FailedMessage::origin).containsExactly("REFUNDS");
    }

    @Test
    void aNewRuleCoversOldEntriesAndOriginalsNeedTheirOwnRule() throws Exception {
        FailedMessage row = failOne();
        ByteArrayOutputStream out = new ByteArrayOutputStream();

        rules.set("mask card-numbers");
        assertThat(journal.history(HistoryQuery.latest(100)).toString()).contains("card ****").doesNotContain(PART);
        assertThatThrownBy(() -> contents.download(row.id(), out, OPERATOR)).isInstanceOf(SecurityException.class);
        assertThatThrownBy(() -> contents.readOriginal(row.id(), OPERATOR)).isInstanceOf(SecurityException.class);
        assertThatThrownBy(() -> contents.export(EVERYTHING, "backstop", out, OPERATOR))
                .hasMessageContaining("allow originals");

        rules.set("mask card-numbers", "allow originals");
        contents.download(row.id(), out, OPERATOR);
        assertThat(out).hasToString("card " + CARD);
        assertThat(contents.readOriginal(row.id(), OPERATOR).content().bytes()).isEqualTo(out.toByteArray());
    }

    @Test
    void limitedViewersGetClassesAndFramesAndCannotSearchTheRest() throws Exception {
        FailedMessage row = failOne();
        List<Object> everything = everything(row, new Ports(MBEANS));

        assertThat(LimitedView.of(everything, false).toString()).contains("IllegalStateException: (text hidden)",
                "at io.github.backstop.console.failures.ConfidentialDataTest").doesNotContain("cannot parse");
        assertThat(LimitedView.of(everything, true).toString()).contains("cannot parse: card " + CARD);
        assertThat(list(text("cannot parse"), VIEWER)).isEmpty();
        assertThat(list(text("IllegalState"), VIEWER)).hasSize(1);
        assertThat(list(text("cannot parse"), OPERATOR)).hasSize(1);
    }

    @Test
    void anErasedCauseLeavesTheListAndTheSearch() throws Exception {
        FailedMessage row = failOne();
        assertThat(list(text("cannot parse"))).hasSize(1);

        assertThat(journal.erase(row.messageId(), OPERATOR.name())).as("the failure and the move").isEqualTo(2);
        messages.forgetCauses();

        assertThat(list(MessageQuery.ALL)).extracting(FailedMessage::detail).containsExactly("");
        assertThat(list(text("cannot parse"))).isEmpty();
        assertThat(journal.history(HistoryQuery.latest(9).messageId(row.messageId()))).extracting(JournalEntry::text)
                .containsExactly("erased the history (2 entries)");
    }

    private FailedMessage failOne() throws Exception {
        failure = body -> new IllegalStateException("cannot parse: " + body);
        startedPort("ORDERS", 5);
        sender.put("ORDERS", Sender.jms("ORDERS", "<pin>" + PART + "</pin>", "card " + CARD));
        awaitDepth("BOQ", 1);
        return list(MessageQuery.ALL).get(0);
    }

    private List<Object> everything(FailedMessage row, Ports ports) {
        return List.of(row, messages.variants(""), contents.read(row.id(), 0, VIEWER), ports.list(),
                journal.history(HistoryQuery.latest(100)),
                ports.port("LP.ORDERS").getHistory().stream().map(OpenHistoryEntry::getText).toList());
    }

    /** Returns every field of the port's answer. */
    private static String readByPort(Ports ports, String id, int bytes) {
        return PortMessage.of(ports.message("LP.ORDERS", "BACKOUT", id, bytes).orElseThrow(), true, Optional.empty())
                .toString();
    }

    private static MessageQuery text(String text) {
        return MessageQuery.ALL.withContent("", "", text);
    }
}
