// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.console.api.model.BrowsedMessage;
import io.github.backstop.console.testing.Http;
import io.github.backstop.console.testing.PrivacyRules;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.formats.StructureOutput;
import io.github.backstop.port.failure.Fingerprint;
import io.github.backstop.requeue.jms.JmsTraits;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What IBM's client gives the bean is the judge of what the console shows, finds and writes. */
@Tag("slow")
class CodePageMessagesTest extends Incident {
    private static final String EDIT = "backstop.messages.edit";
    private static final String UNICODE = "Müller 订单 😀";
    private static final List<Text> TEXTS = List.of(new Text(943, 273, "x-IBM943C", "受注 C:\\in a~b"),
            new Text(932, 273, "x-IBM942C", "檜山 籠池"), new Text(954, 273, "x-IBM33722", "髙橋"),
            new Text(1392, 273, "GB18030", "订单 1392"), new Text(5488, 273, "GB18030", UNICODE + " 5488"),
            new Text(5026, 273, "x-IBM930", "受注 5026"), new Text(5035, 273, "x-IBM939", "受注 5035"),
            new Text(1200, 273, "UTF-16BE", UNICODE + " big"), new Text(1200, 546, "UTF-16LE", UNICODE + " little"),
            new Text(1200, 546, "UTF-16", UNICODE + " marked big"),
            new Text(1200, 273, "x-UTF-16LE-BOM", UNICODE + " marked little"),
            new Text(1201, 546, "UTF-16BE", UNICODE + " 1201"), new Text(1202, 273, "UTF-16LE", UNICODE + " 1202"));

    @RegisterExtension
    final PrivacyRules rules = new PrivacyRules();

    private record Text(int ccsid, int encoding, String charset, String text) {
        MQMessage message() {
            MQMessage message = Sender.message("MQSTR", ccsid, text.getBytes(Charset.forName(charset)));
            message.encoding = encoding;
            return message;
        }
    }

    @AfterEach
    void forgetTheSettings() {
        System.clearProperty(EDIT);
    }

    @Test
    void aTextIsShownFoundAndEditedAsTheBeanReadsIt() throws Exception {
        System.setProperty(EDIT, "true");
        List<FailedMessage> rows = failAll("BOQ");
        fixed = true;

        assertThat(rows).map(row -> BrowsedMessage.of(contents.read(row.id(), 100, OPERATOR).content()).body())
                .containsExactlyElementsOf(texts());
        for (int i = 0; i < rows.size(); i++) {
            assertThat(search(texts().get(i))).as(texts().get(i)).containsExactly(rows.get(i).id());
        }
        assertThatThrownBy(() -> contents.read(rows.get(0).id(), 0, OPERATOR).content().encode("¥100"))
                .as("the bean would read a backslash").hasMessageContaining("CCSID 943");
        for (int i = 0; i < rows.size(); i++) {
            String id = rows.get(i).id();
            jobs.editAndResend(id, contents.read(id, 0, OPERATOR).content().encode(texts().get(i) + "!"), "",
                    false, OPERATOR);
        }
        await().until(() -> processed.size() == TEXTS.size());
        assertThat(processed).containsExactlyElementsOf(texts().stream().map(text -> text + "!").toList());
    }

    @Test
    void aDownloadIsUtf8AndCanBeUploadedAsItIs() throws Exception {
        System.setProperty(EDIT, "true");
        List<FailedMessage> rows = failAll("BOQ");
        fixed = true;

        try (TestServer console = new TestServer(MBEANS, journal, directory)) {
            for (int i = 0; i < rows.size(); i++) {
                String download = console.text("/failed-message/body?id=" + rows.get(i).id());
                assertThat(download).isEqualTo(texts().get(i));
                assertThat(console.send(Http.post("/api", "/failed-message/edit-and-resend?id=" + rows.get(i).id())
                        .header("Content-Type", "text/plain").content("\ufeff" + download + "!")).status)
                        .isEqualTo(200);
            }
        }
        await().until(() -> processed.size() == TEXTS.size());
        assertThat(processed).containsExactlyElementsOf(texts().stream().map(text -> text + "!").toList());
    }

    @Test
    void aDeadLetterHasItsCause() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOQNAME('')");

        assertThat(failAll("DLQ")).map(FailedMessage::detail).zipSatisfy(texts(),
                (detail, text) -> assertThat(detail).contains(text));
    }

    /** IBM's client refuses a message whose MQRFH2 has an emoji that is not written by its number. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMessageWithAnEmojiCanBeReceivedAfterThePortHasMovedIt(boolean details) throws Exception {
        failure = body -> new IllegalStateException("no 👍");
        activate("ORDERS", spec -> {
            spec.setMaximumRetries("5");
            spec.setBackoutThreshold("1");
            spec.setFailureDetails(String.valueOf(details));
        });
        sender.put("ORDERS", Sender.jms("ORDERS", "<mood>&#x1f600;</mood>", "body"));
        awaitDepth("BOQ", 1);

        try (JMSContext context = connect()) {
            Message moved = context.createConsumer(context.createQueue("BOQ")).receiveNoWait();
            assertThat(moved).isNotNull();
            assertThat(moved.getStringProperty("mood")).isEqualTo("😀");
            assertThat(moved.getStringProperty("backstop_message")).isEqualTo(details ? "no 👍" : null);
        }
    }

    @Test
    void aPreviewEndsWithAWholeCharacter() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", Sender.text("订单"));

        assertThat(BrowsedMessage.of(contents.read(list(MessageQuery.ALL).get(0).id(), 5, OPERATOR).content()).body())
                .isEqualTo("订");
    }

    @Test
    void propertiesInUtf16AreBigEndianInALittleEndianHeaderToo() throws Exception {
        byte[] folder = "<usr><name>Müller</name></usr>".getBytes(StandardCharsets.UTF_16BE);
        MQMessage message = Sender.message("MQHRF2", 1208, StructureOutput
                .create(ByteOrder.LITTLE_ENDIAN, StandardCharsets.UTF_8).text("RFH", 4).int32(2)
                .int32(40 + folder.length).int32(546).int32(1208).text("MQSTR", 8).int32(0).int32(1200)
                .int32(folder.length).bytes(folder).text("body", 4).toByteArray());
        message.encoding = 546;
        activate("ORDERS", "ORDERS", spec -> spec.setMaximumRetries("5"), (received, transaction) -> {
            processed.add(received.getStringProperty("name"));
            throw new IllegalStateException("sold out");
        });
        sender.put("ORDERS", message);
        awaitDepth("BOQ", 1);

        assertThat(processed).containsExactly("Müller");
        assertThat(list(MessageQuery.ALL.withContent("name=Müller", "", ""))).hasSize(1);
    }

    @Test
    void aSearchFindsTheValuesOfAMapButNoneThatIsMasked() throws Exception {
        rules.set("mask field pin");
        stoppedPort("ORDERS");
        String customer = "O'Brien & <Söhne> \"订单\" 😀";
        try (JMSContext context = connect()) {
            // The search reads 8,192 characters at a time.
            for (int padding = 8100; padding < 8180; padding += 20) {
                context.createProducer().send(context.createQueue("BOQ"), Map.<String, Object>of(
                        "customer", "x".repeat(padding) + customer, "pin", 73_519, "json", "{\"pin\":\"86420\"}"));
            }
            context.createProducer().send(context.createQueue("BOQ"), "O&apos;Brien");
        }

        assertThat(List.of(customer, "o'brien", "&amp; &lt;Söhne")).allSatisfy(text ->
                assertThat(search(text)).as(text).hasSize(4));
        assertThat(List.of("73519", "86420")).allSatisfy(text -> assertThat(search(text)).as(text).isEmpty());
        assertThat(bodies("BOQ")).noneMatch(body -> body.contains("73519") || body.contains("86420"));
    }

    @Test
    void aSearchInAnotherCodePageConfirmsNoMaskedValue() throws Exception {
        rules.set("mask card-numbers");
        stoppedPort("ORDERS");
        byte[] card = "card 4111111111111111".getBytes(StandardCharsets.UTF_8);
        sender.put("BOQ", Sender.message("", 1208, card),
                Sender.message("", 1208, "4111111111111111".getBytes(StandardCharsets.UTF_16BE)));

        assertThat(search("card")).hasSize(1);
        assertThat(search("4\0" + "1\0" + "1")).isEmpty();
        assertThat(search(new String(card, 5, 4, Charset.forName("IBM037")))).isEmpty();
    }

    /** Releases before 0.13.0 read this text with a yen sign, and stored its checksum with the job. */
    @Test
    void aDeleteOfAnEarlierReleaseCanBeUndone() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", TEXTS.get(0).message());
        JobStatus delete = deleteAsReleased(EVERYTHING, "OTHER", 72);
        int rewritten = journal.database().transaction(connection -> {
            try (PreparedStatement update = connection.prepareStatement(
                    "update backstop_job_item set fingerprint = replace(fingerprint, ?, ?) where fingerprint like ?")) {
                update.setString(1, textTrait("受注 C:\\in a~b"));
                update.setString(2, textTrait("受注 C:¥in a‾b"));
                update.setString(3, "%" + textTrait("受注 C:\\in a~b") + "%");
                return update.executeUpdate();
            }
        });

        assertThat(rewritten).isOne();
        assertThat(end(jobs.undo(delete.id(), OPERATOR)).done()).isOne();
    }

    private JMSContext connect() throws JMSException {
        MQConnectionFactory factory = new MQConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
        return factory.createContext();
    }

    private static String textTrait(String text) {
        return Fingerprint.of(Map.of(JmsTraits.TEXT, JmsTraits.checksum(text))).text();
    }

    private List<FailedMessage> failAll(String destination) throws Exception {
        failure = IllegalStateException::new;
        startedPort("ORDERS", 1000);
        sender.put("ORDERS", TEXTS.size(), i -> TEXTS.get(i).message());
        awaitDepth(destination, TEXTS.size());
        return list(MessageQuery.ALL);
    }

    private static List<String> texts() {
        return TEXTS.stream().map(Text::text).toList();
    }

    private List<String> search(String text) {
        return list(MessageQuery.ALL.withContent("", text, "")).stream().map(FailedMessage::id).toList();
    }
}
