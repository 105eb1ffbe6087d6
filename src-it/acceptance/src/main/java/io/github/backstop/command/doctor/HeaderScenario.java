// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.formats.DataRepresentation;
import io.github.backstop.formats.Format;
import io.github.backstop.formats.HeaderWalk;
import io.github.backstop.formats.NameValueFolder;
import io.github.backstop.formats.RulesAndFormattingHeader2;
import io.github.backstop.formats.StructureOutput;
import io.github.backstop.port.management.ListenerPortMXBean;
import jakarta.resource.ResourceException;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import javax.management.JMException;

/** Moves and resends a message with an MQRFH2. A queue manager may change that header's layout, but no value. */
final class HeaderScenario {
    private static final List<String> FOLDERS = List.of("<mcd><Msd>jms_text</Msd></mcd>",
            "<usr><region>north</region><amount dt='i4'>12</amount></usr>", "<route><tenant>acme</tenant></route>");

    private HeaderScenario() { }

    static String play(Scratch scratch) throws MQException, IOException, ProbeFailure {
        StructureOutput out = StructureOutput.create(ByteOrder.BIG_ENDIAN, StandardCharsets.UTF_8);
        new RulesAndFormattingHeader2(CMQC.MQENC_NATIVE, DataRepresentation.CCSID_UTF_8, Format.STRING.text(), 0,
                DataRepresentation.CCSID_UTF_8, FOLDERS).write(out);
        byte[] data = out.bytes(ScratchMessages.GOOD.getBytes(StandardCharsets.UTF_8)).toByteArray();
        MQMessage sent = ScratchMessages.tagged();
        sent.format = CMQC.MQFMT_RF_HEADER_2;
        sent.characterSet = DataRepresentation.CCSID_UTF_8;
        sent.expiry = ScratchMessages.EXPIRY;
        sent.write(data);
        MQPutMessageOptions options = new MQPutMessageOptions();
        options.options = CMQC.MQPMO_NO_SYNCPOINT | CMQC.MQPMO_SYNC_RESPONSE;
        scratch.manager().put(scratch.input(), sent, options);

        moveAndResend(scratch, ScratchMessages.jmsId(sent));

        MQMessage resent = take(scratch);
        byte[] found = MessageCopies.data(resent);
        Set<String> lost = contents(sent, data);
        lost.removeAll(contents(resent, found));
        ProbeFailure.unless(lost.isEmpty(), "a move and a resend changed or dropped " + lost);
        return "a move and a resend keep " + (Arrays.equals(data, found) ? "every byte"
                : "every value, in another layout");
    }

    private static void moveAndResend(Scratch scratch, String id) {
        Map<String, String> properties = new HashMap<>(scratch.properties());
        properties.putAll(Map.of("destination", scratch.input(), "initialState", "STOPPED"));
        try (StandalonePort server = new StandalonePort(new ScenarioBean(ScratchMessages.GOOD))) {
            ListenerPortMXBean port = server.start(properties);
            port.handleMessage("move", "INPUT", id, "backstop-acceptance");
            port.resendMessage("BACKOUT", id, scratch.input(), "backstop-acceptance");
        } catch (ResourceException | JMException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private static MQMessage take(Scratch scratch) throws MQException {
        MQQueue queue = scratch.manager().accessQueue(scratch.input(),
                CMQC.MQOO_INPUT_SHARED | CMQC.MQOO_NO_READ_AHEAD);
        try {
            MQGetMessageOptions options = new MQGetMessageOptions();
            options.options = CMQC.MQGMO_NO_SYNCPOINT | CMQC.MQGMO_PROPERTIES_FORCE_MQRFH2;
            MQMessage message = ScratchMessages.tagged();
            queue.get(message, options);
            return message;
        } finally {
            queue.close();
        }
    }

    /** Returns the body and each value, however the folders are ordered or spread over headers. */
    private static Set<String> contents(MQMessage message, byte[] data) {
        HeaderWalk walk = MessageCopies.headers(message, data);
        Set<String> contents = new TreeSet<>();
        contents.add(new String(data, walk.bodyOffset(), data.length - walk.bodyOffset(), StandardCharsets.UTF_8));
        walk.headers().stream().filter(header -> header.format().equals(Format.RF_HEADER_2.text()))
                .flatMap(header -> RulesAndFormattingHeader2.read(header.in(data)).folders().stream())
                .map(NameValueFolder::parse).forEach(folder -> folder.values()
                        .forEach(value -> contents.add(folder.name() + '.' + value.name() + '=' + value.text())));
        return contents;
    }
}
