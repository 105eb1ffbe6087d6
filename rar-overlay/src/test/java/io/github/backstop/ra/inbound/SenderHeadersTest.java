// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.formats.DataRepresentation;
import io.github.backstop.formats.HeaderWalk;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import jakarta.resource.ResourceException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Enumeration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Other systems' headers survive a port's move and a resend. A message's CorrelId names its chain of headers. */
@Tag("client")
class SenderHeadersTest extends MoverFixture {
    private static final HexFormat HEX = HexFormat.of();

    private record Seen(String body, Map<String, Object> properties) { }

    private final Map<String, Seen> failed = new ConcurrentHashMap<>();
    private final Map<String, Seen> committed = new ConcurrentHashMap<>();
    private volatile boolean fixed;

    @Test
    void eachHeaderAndAChain() throws Exception {
        List<List<SenderHeader>> chains = singles();
        chains.add(List.of(SenderHeader.MQHOWN, SenderHeader.MQHRF2, SenderHeader.MQHSAP));
        send(chains, new DataRepresentation(546, 819));

        moveAndResend("BOQ", false);
    }

    @ParameterizedTest
    @CsvSource({"BOQ, false, 785, 500", "BOQ, true, 546, 819", "DLQ, false, 273, 1208", "DLQ, true, 785, 500"})
    @Tag("adapter")
    void eachPairOfHeaders(String queue, boolean details, int encoding, int ccsid) throws Exception {
        List<List<SenderHeader>> chains = singles();
        for (SenderHeader first : SenderHeader.values()) {
            Stream.of(SenderHeader.values()).forEach(second -> chains.add(List.of(first, second)));
        }
        send(chains, new DataRepresentation(encoding, ccsid));

        moveAndResend(queue, details);
    }

    @Test
    void aMessageThatReturnsToItsSenderAsAReportKeepsItsHeader() throws Exception {
        site.queueManager().mqsc("DEFINE QLOCAL(REPLY)\nALTER QLOCAL(Q1) BOQNAME(' ')");
        Original order = SenderHeader.MQHSAP.before(Original.text("order"));
        put("Q1", order.report(CMQC.MQRO_EXCEPTION_WITH_FULL_DATA | CMQC.MQRO_DISCARD_MSG));

        start(false);

        await().until(() -> site.queue("REPLY").isSettledAt(1));
        assertThat(on("REPLY").get(0).descriptor().format().strip()).isEqualTo("MQHSAP");
        assertThat(on("REPLY").get(0).data()).isEqualTo(order.data());
    }

    @Test
    @Tag("adapter")
    void ibmsClientDropsTheHeadersWhoseFormatBeginsWithMqh() throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(1)");
        send(singles(), new DataRepresentation(273, 819));
        Map<String, List<String>> sent = partsOn("Q1");

        site.start("port", recordingBean(), spec -> {
            spec.setMaximumRetries("-1");
            spec.setEngine("IBM");
        });

        await().until(() -> site.queue("BOQ").isSettledAt(sent.size()));
        assertThat(changed(sent, "BOQ"))
                .containsExactlyInAnyOrder("MQHSAP", "MQHWIH", "MQHRF", "MQHREF", "MQHDIST", "MQHEPCF", "MQHOWN");
    }

    private static List<List<SenderHeader>> singles() {
        return new ArrayList<>(Stream.of(SenderHeader.values()).map(List::of).toList());
    }

    private void send(List<List<SenderHeader>> chains, DataRepresentation written) throws MQException {
        List<Original> messages = new ArrayList<>();
        for (List<SenderHeader> chain : chains) {
            Original message = Original.of("MQSTR", written.encoding(), written.codedCharSetId(),
                    "order 4711".getBytes(written.charset()));
            for (int i = chain.size() - 1; i >= 0; i--) {
                message = chain.get(i).before(message);
            }
            String name = String.join(" ", chain.stream().map(SenderHeader::name).toList());
            messages.add(message.with(fields -> {
                fields.messageId = Arrays.copyOf(name.getBytes(StandardCharsets.US_ASCII), 24);
                fields.correlationId = fields.messageId;
            }));
        }
        put("Q1", messages.toArray(Original[]::new));
    }

    private void moveAndResend(String queue, boolean details) throws ResourceException {
        boolean dead = queue.equals("DLQ");
        if (dead) {
            site.queueManager().mqsc("ALTER QLOCAL(Q1) BOQNAME(' ')");
        }
        Map<String, List<String>> sent = partsOn("Q1");
        ListenerPortMXBean port = start(details);
        await().until(() -> site.queue(queue).isSettledAt(sent.size()));
        assertThat(changed(sent, queue)).as("changed by the move").isEmpty();
        assertThat(failed).containsOnlyKeys(sent.keySet());

        port.stop();
        Ports.awaitState("port", "STOPPED");
        for (QueuedMessage moved : on(queue)) {
            port.resendMessage(dead ? "DEAD_LETTER" : "BACKOUT",
                    "ID:" + HEX.formatHex(moved.descriptor().messageId()), "Q1", "olga");
        }
        assertThat(changed(sent, "Q1")).as("changed by the resend").isEmpty();

        fixed = true;
        port.start();
        await().until(() -> site.queue("Q1").isSettledAt(0));
        assertThat(committed).containsExactlyInAnyOrderEntriesOf(failed);
    }

    private ListenerPortMXBean start(boolean details) throws ResourceException {
        return site.start("port", recordingBean(), spec -> {
            spec.setMaximumRetries("-1");
            spec.setBackoutThreshold("1");
            spec.setFailureDetails(String.valueOf(details));
        });
    }

    private TestBean recordingBean() {
        return TestBean.transacted("bean", (message, transaction) -> {
            (fixed ? committed : failed).put(name(message.getJMSCorrelationIDAsBytes()), seen(message));
            if (!fixed) {
                throw new IllegalStateException("no such customer");
            }
        });
    }

    private static Seen seen(Message message) throws JMSException {
        Map<String, Object> properties = new TreeMap<>();
        for (Enumeration<?> names = message.getPropertyNames(); names.hasMoreElements();) {
            String name = names.nextElement().toString();
            properties.put(name, message.getObjectProperty(name));
        }
        properties.keySet().removeIf(name -> name.matches("(JMS|backstop_).*"));
        return new Seen(message instanceof TextMessage text ? text.getText()
                : HEX.formatHex(message.getBody(byte[].class)), properties);
    }

    private List<String> changed(Map<String, List<String>> sent, String queue) {
        Map<String, List<String>> now = partsOn(queue);
        return sent.keySet().stream().filter(name -> !sent.get(name).equals(now.get(name))).toList();
    }

    /** Returns each message's headers and body, without those that a move may write: an MQRFH2, and its own MQDLH. */
    private Map<String, List<String>> partsOn(String queue) {
        Map<String, List<String>> messages = new TreeMap<>();
        for (QueuedMessage message : on(queue)) {
            byte[] data = message.data();
            HeaderWalk walk = HeaderWalk.of(message.descriptor(), data);
            List<String> parts = new ArrayList<>();
            walk.headers().stream().skip(queue.equals("DLQ") ? 1 : 0).filter(one -> !one.format().equals("MQHRF2"))
                    .forEach(one -> parts.add(one.format() + one.representation()
                            + HEX.formatHex(data, one.offset(), one.offset() + one.length())));
            parts.add(walk.format() + walk.representation() + HEX.formatHex(data, walk.bodyOffset(), data.length));
            messages.put(name(message.descriptor().correlationId()), parts);
        }
        return messages;
    }

    private static String name(byte[] correlationId) {
        return new String(correlationId, StandardCharsets.US_ASCII).trim();
    }
}
