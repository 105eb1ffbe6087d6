// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.corpus;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.GregorianCalendar;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Writes orders as MQ messages. It sets the whole context, so that ids and put times are the generator's. */
public final class Orders {
    private static final int FIXED_HEADER = 36;
    private static final int BIG_ENDIAN = 273;

    private Orders() {
    }

    public static void put(MQQueueManager connection, String queue, List<Order> orders) throws MQException {
        MQQueue opened = connection.accessQueue(queue, CMQC.MQOO_OUTPUT | CMQC.MQOO_SET_ALL_CONTEXT);
        MQPutMessageOptions options = new MQPutMessageOptions();
        options.options = CMQC.MQPMO_SET_ALL_CONTEXT | CMQC.MQPMO_SYNCPOINT;
        for (Order order : orders) {
            opened.put(message(order), options);
        }
        connection.commit();
        opened.close();
    }

    public static MQMessage message(Order order) {
        Envelope envelope = order.envelope();
        boolean jms = order.form().hasProperties();
        MQMessage message = new MQMessage();
        message.format = jms ? CMQC.MQFMT_RF_HEADER_2 : bodyFormat(order);
        message.encoding = BIG_ENDIAN;
        message.characterSet = jms ? Form.CodePage.UTF_8.ccsid : order.form().codePage().ccsid;
        message.persistence = CMQC.MQPER_PERSISTENT;
        message.priority = envelope.priority();
        message.messageId = id(envelope.messageId(), false);
        // Programs without JMS pad a text with blanks.
        message.correlationId = id(envelope.correlationId(), !jms);
        message.putDateTime = GregorianCalendar.from(envelope.putTime().atZone(ZoneOffset.UTC));
        try {
            message.write(data(order));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return message;
    }

    private static byte[] id(String id, boolean blanks) {
        if (id.startsWith("ID:")) {
            return HexFormat.of().parseHex(id.substring("ID:".length()));
        }
        String padded = blanks && !id.isEmpty() ? id + " ".repeat(CMQC.MQ_CORREL_ID_LENGTH) : id;
        return Arrays.copyOf(padded.getBytes(StandardCharsets.UTF_8), CMQC.MQ_CORREL_ID_LENGTH);
    }

    private static String bodyFormat(Order order) {
        return order.form().body().isText() ? CMQC.MQFMT_STRING : CMQC.MQFMT_NONE;
    }

    static byte[] data(Order order) {
        byte[] body = order.body();
        if (!order.form().hasProperties()) {
            return body;
        }
        List<byte[]> folders = folders(order).map(Orders::padded).toList();
        int length = FIXED_HEADER + folders.stream().mapToInt(folder -> Integer.BYTES + folder.length).sum();
        ByteBuffer data = ByteBuffer.allocate(length + body.length)
                .put(CMQC.MQRFH_STRUC_ID.getBytes(StandardCharsets.US_ASCII)).putInt(CMQC.MQRFH_VERSION_2)
                .putInt(length).putInt(BIG_ENDIAN).putInt(order.form().codePage().ccsid)
                .put(bodyFormat(order).getBytes(StandardCharsets.US_ASCII)).putInt(0)
                .putInt(Form.CodePage.UTF_8.ccsid);
        folders.forEach(folder -> data.putInt(folder.length).put(folder));
        return data.put(body).array();
    }

    private static Stream<String> folders(Order order) {
        Envelope envelope = order.envelope();
        String trace = order.form().header() == Form.Header.LARGE ? "hop ".repeat(1250) : "";
        return Stream.of("<mcd>" + element("Msd", order.form().body().domain) + "</mcd>",
                "<jms>" + element("Dst", "queue:///" + envelope.owner()) + element("Cid", envelope.correlationId())
                        + element("Gid", order.group()) + "</jms>",
                "<usr>" + element("trace", trace) + element("customer", order.customer()) + "<urgent dt='boolean'>"
                        + (order.urgent() ? 1 : 0) + "</urgent></usr>");
    }

    private static String element(String name, String value) {
        return value.isEmpty() ? "" : "<" + name + ">" + Body.escape(value) + "</" + name + ">";
    }

    private static byte[] padded(String folder) {
        int length = folder.getBytes(StandardCharsets.UTF_8).length;
        return (folder + " ".repeat(Math.floorMod(-length, Integer.BYTES))).getBytes(StandardCharsets.UTF_8);
    }
}
