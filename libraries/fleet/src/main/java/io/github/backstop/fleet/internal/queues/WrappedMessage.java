// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.internal.queues;

import io.github.backstop.port.internal.origin.IdSearch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Set;

/** A JMS message as a port behind a wrapped adapter describes it. Its properties stand in for MQ's headers. */
record WrappedMessage(ListenerPortMXBean.Content read) {
    private static final int CCSID_UTF_8 = 1208;
    private static final Set<String> ID_HEADERS = Set.of("JMSMessageID", "backstop_messageId");

    ScannedMessage summary(ContentFilter filter, boolean deadLetter) {
        ListenerPortMXBean.Summary message = read.message();
        String reason = header("backstop_reason");
        boolean matches = matches(filter);
        return new ScannedMessage(message.messageId(),
                read.headers().getOrDefault("backstop_messageId", message.messageId()), "", header("JMSCorrelationID"),
                message.putTime().isEmpty() ? 0 : Instant.parse(message.putTime()).toEpochMilli(), -1,
                message.format(), message.origin(), deadLetter && reason.matches("\\d{1,9}")
                        ? new ScannedMessage.DeadLetterInfo(Integer.parseInt(reason), "Dead letter", "", "", "") : null,
                header("backstop_exception"), header("backstop_at").split(" at ", 2)[0], header("backstop_message"),
                matches, expiresAt(), "", "", !matches && filter.readsBodies() && !isBodyRead());
    }

    /** The port reads no object or stream, and only the start of a long body. */
    private boolean isBodyRead() {
        return read.whole() || read.message().format().equals("no body");
    }

    private long expiresAt() {
        try {
            return Instant.parse(header("JMSExpiration")).toEpochMilli();
        } catch (DateTimeParseException never) {
            return 0;
        }
    }

    MessageContent content(int bodyBytes) {
        byte[] body = body();
        return new MessageContent(read.message().messageId(), read.headers().entrySet().stream()
                .map(entry -> new MessageContent.Header(entry.getKey(), entry.getValue())).toList(),
                read.message().format(), read.text(), CCSID_UTF_8, "UTF-8", read.whole() ? body.length : -1,
                ByteBuffer.wrap(Arrays.copyOf(body, Math.min(body.length, bodyBytes))));
    }

    private boolean matches(ContentFilter filter) {
        String[] property = filter.property().split("=", 2);
        String body = new String(body(), StandardCharsets.UTF_8);
        boolean hasProperty = read.headers().containsKey(property[0])
                && (property.length == 1 || header(property[0]).equals(property[1]));
        return (filter.property().isEmpty() || hasProperty) && contains(body, filter.body())
                && (contains(filter.textInBody() ? body : "", filter.text())
                        || read.headers().keySet().stream().anyMatch(name -> inHeader(name, filter.text())));
    }

    private boolean inHeader(String name, String text) {
        String value = header(name);
        if (ID_HEADERS.contains(name)) {
            return IdSearch.matches(value, text);
        }
        return IdSearch.isId(value) ? IdSearch.matchesReference(value, text) : contains(value, text);
    }

    private static boolean contains(String text, String part) {
        return text.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
    }

    private byte[] body() {
        return read.text() ? read.body().getBytes(StandardCharsets.UTF_8)
                : HexFormat.ofDelimiter(" ").parseHex(read.body());
    }

    private String header(String name) {
        return read.headers().getOrDefault(name, "");
    }
}
