// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQMessage;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.formats.DataRepresentation;
import io.github.backstop.formats.StructureOutput;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages in forms that IBM's JMS client or the JDK cannot read. */
class StoredFormsTest extends Incident {
    private static final String EDIT = "backstop.messages.edit";
    private static final String CAUSE = "库存不足 🚚 OWN-ahx";

    @AfterEach
    void forgetTheSettings() {
        System.clearProperty(EDIT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEmojiInTheCauseOfAnEarlierReleaseReachesTheBean(boolean edited) throws Exception {
        System.setProperty(EDIT, "true");
        queueManager.mqsc("DEFINE QLOCAL(OWN) BOTHRESH(1) BOQNAME(BOQ)\nDEFINE QLOCAL(OWN.TRASH)");
        activate("OWN", "OWN", spec -> spec.setMaximumRetries("5"), (message, transaction) -> processed.addAll(List.of(
                message.getStringProperty("backstop_message"), message.getStringProperty("amount"),
                message.getBody(String.class))));
        byte[] moved = movedByRelease012();
        String stored = new String(moved, StandardCharsets.UTF_8);
        String body = edited ? "mended" : stored.substring(stored.indexOf("<order "));
        sender.put("BOQ", Sender.message("MQHRF2", 1208, moved));
        String id = await().until(() -> list(MessageQuery.ALL), rows -> rows.size() == 1).get(0).id();

        if (edited) {
            jobs.editAndResend(id, body.getBytes(StandardCharsets.UTF_8), "OWN", false, OPERATOR);
        } else {
            assertThat(run(resendTo("LP.OWN", EVERYTHING)).done()).isOne();
        }

        await().until(() -> !processed.isEmpty() || depth("BOQ") == 1);
        assertThat(processed).containsExactly(CAUSE, "12.5", body);
    }

    @Test
    void aResendLeavesTheSendersOwnEmojiAsItIs() throws Exception {
        stoppedPort("ORDERS");
        sender.put("BOQ", Sender.jms("ORDERS", "<mood>😀</mood><backstop_message>no</backstop_message>", "😀"));
        byte[] stored = queueManager.queue("BOQ").browse().get(0).data();
        assertThat(list(MessageQuery.ALL)).hasSize(1);

        run(resendTo("LP.ORDERS", EVERYTHING));

        assertThat(queueManager.queue("ORDERS").browse()).singleElement()
                .satisfies(resent -> assertThat(resent.data()).isEqualTo(stored));
    }

    /** The bean sees no such folder, so a port that went by their correlation id would not find the message. */
    @ParameterizedTest
    @CsvSource({"1200, false", "1200, true", "13488, false", "17584, true"})
    void littleEndianPropertiesAreMovedAndFound(int ccsid, boolean details) throws Exception {
        activate("ORDERS", spec -> {
            spec.setMaximumRetries("5");
            spec.setBackoutThreshold("1");
            spec.setFailureDetails(String.valueOf(details));
        });

        sender.put("ORDERS", littleEndian(ccsid, StandardCharsets.UTF_16LE, "<jms><Cid>cart 7</Cid></jms>",
                "<usr><name>Großmann</name></usr>"));

        awaitDepth("BOQ", 1);
        assertThat(list(MessageQuery.ALL.withContent("name=Großmann", "", ""))).hasSize(1);
    }

    @Test
    void aBeanStillGetsBigEndianPropertiesOfALittleEndianHeaderAfterAMoveWithDetails() throws Exception {
        activate("ORDERS", "ORDERS", spec -> {
            spec.setMaximumRetries("5");
            spec.setBackoutThreshold("1");
            spec.setFailureDetails("true");
        }, (message, transaction) -> {
            processed.add(message.getStringProperty("name"));
            if (!message.propertyExists("backstop_exception")) {
                throw new IllegalStateException("sold out");
            }
        });
        sender.put("ORDERS", littleEndian(1200, StandardCharsets.UTF_16BE, "<jms><Dst>queue:///ORDERS</Dst></jms> ",
                "<usr><name>Großmann</name></usr>"));
        awaitDepth("BOQ", 1);
        assertThat(list(MessageQuery.ALL.withContent("name=Großmann", "", ""))).hasSize(1);

        run(request(Action.RESEND, EVERYTHING, ""));

        await().untilAsserted(() -> assertThat(processed).containsExactly("Großmann", "Großmann"));
    }

    @Test
    void aSearchNamesTheTextsThatItCannotDecode() throws Exception {
        stoppedPort("ORDERS");
        byte[] roman8 = HexFormat.of().parseHex("6f72646572206f66204dcf6c6c6572"); // order of Müller
        sender.put("BOQ", Sender.message("MQSTR", 1051, roman8), Sender.message("", 1051, roman8),
                Sender.text("order of Meier"));
        String id = HexFormat.of().formatHex(queueManager.queue("BOQ").browse().get(0).descriptor().messageId());

        assertThat(problemOf("", "Müller", 0))
                .startsWith("The search left out 1 message that it cannot read whole: ID:" + id);
        assertThat(problemOf("", "order", 3)).isEmpty();
        assertThat(problemOf("customer=4711", "Müller", 0)).as("its properties rule it out").isEmpty();
    }

    private String problemOf(String property, String body, int matches) {
        MessageQuery query = MessageQuery.ALL.withContent(property, body, "");
        assertThat(list(query)).hasSize(matches);
        return messages.page(query, "", FailedMessages.MAX_PAGE_SIZE, OPERATOR).search().orElseThrow().problem();
    }

    private static MQMessage littleEndian(int ccsid, Charset ofFolders, String... folders) {
        StructureOutput out = StructureOutput.create(ByteOrder.LITTLE_ENDIAN, StandardCharsets.UTF_8).text("RFH", 4)
                .int32(2).int32(0).int32(DataRepresentation.LITTLE_ENDIAN).int32(1208).text("MQSTR", 8).int32(0)
                .int32(ccsid);
        for (String folder : folders) {
            byte[] bytes = folder.getBytes(ofFolders);
            out.int32(bytes.length).bytes(bytes);
        }
        out.patchInt32(8, out.position());
        MQMessage message = Sender.message("MQHRF2", 1208, out.text("body", 4).toByteArray());
        message.encoding = DataRepresentation.LITTLE_ENDIAN;
        return message;
    }

    private static byte[] movedByRelease012() throws IOException {
        try (InputStream export = StoredFormsTest.class
                .getResourceAsStream("/io/github/backstop/console/released/moved-by-0.12.0.txt")) {
            String data = new String(export.readAllBytes(), StandardCharsets.US_ASCII).lines()
                    .filter(line -> line.startsWith("Data=")).findFirst().orElseThrow();
            return Base64.getDecoder().decode(data.substring("Data=".length()));
        }
    }
}
