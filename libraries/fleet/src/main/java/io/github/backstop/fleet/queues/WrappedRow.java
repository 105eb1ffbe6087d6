// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.queues;

import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.port.management.ContentFilter;
import io.github.backstop.port.management.ScannedMessage;
import io.github.backstop.port.management.ScannedRow;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A JMS message in a scan behind a wrapped adapter. Its properties stand in for MQ's headers. */
record WrappedRow(ScannedRow row) {
    private static final String FIRST_ID = "backstop_messageId";
    /** No sender wrote these, and an order number or a word can occur in them by chance. */
    private static final Pattern NOT_THE_SENDERS = Pattern.compile("JMS(MessageID|Timestamp|Expiration|Priority|_.*)"
            + "|JMSX(DeliveryCount|GroupSeq|GroupFirstForConsumer|UserID|AppID|RcvTimestamp|State|\\w+TXID)"
            + "|backstop_(?!original_AMQ_(DUPL_ID|LVQ_NAME)$).*|_+AMQ_(?!(DUPL_ID|LVQ_NAME)$).*|NATIVE_MESSAGE_ID"
            + "|scheduledJobId|originalExpiration|dlqDeliveryFailureCause");
    /** The start of a destination's URI. */
    private static final Pattern SCHEME = Pattern.compile("^[\\w-]+:///?");

    /** Returns what the port has to look for in each body. */
    static List<String> textsInBody(ContentFilter filter) {
        return Stream.of(filter.body(), filter.textInBody() ? filter.text() : "").filter(text -> !text.isEmpty())
                .toList();
    }

    ScannedMessage summary(ContentFilter filter, boolean deadLetter) {
        String reason = header("backstop_reason");
        boolean matches = matches(filter);
        return new ScannedMessage(row.messageId(), row.headers().getOrDefault(FIRST_ID, row.messageId()), "",
                header("JMSCorrelationID"), row.putTime().isEmpty() ? 0 : Instant.parse(row.putTime()).toEpochMilli(),
                -1, row.format(), row.origin(), deadLetter && reason.matches("\\d{1,9}")
                        ? new ScannedMessage.DeadLetterInfo(Integer.parseInt(reason), "Dead letter", "", "", "") : null,
                header("backstop_exception"), header("backstop_at").split(" at ", 2)[0], header("backstop_message"),
                matches, expiresAt(), "", "", !matches && !isSearched(filter), priority());
    }

    /** The port reads no object or stream, and only the start of a long body. A damaged message has no headers. */
    private boolean isSearched(ContentFilter filter) {
        return !row.format().equals("unreadable")
                && (!filter.readsBodies() || row.whole() || row.format().equals("no body"));
    }

    private int priority() {
        String priority = header("JMSPriority");
        return priority.matches("\\d") ? Integer.parseInt(priority) : -1;
    }

    private long expiresAt() {
        try {
            return Instant.parse(header("JMSExpiration")).toEpochMilli();
        } catch (DateTimeParseException never) {
            return 0;
        }
    }

    private boolean matches(ContentFilter filter) {
        String[] property = filter.property().split("=", 2);
        boolean hasProperty = row.headers().containsKey(property[0])
                && (property.length == 1 || header(property[0]).equals(property[1]));
        return (filter.property().isEmpty() || hasProperty)
                && (filter.body().isEmpty() || row.found().contains(filter.body())) && hasText(filter);
    }

    private boolean hasText(ContentFilter filter) {
        String text = filter.text();
        if (text.isEmpty() || (filter.textInBody() && row.found().contains(text))) {
            return true;
        }
        return IdSearch.matches(row.messageId(), text) || IdSearch.matches(header(FIRST_ID), text)
                || row.headers().keySet().stream().anyMatch(name -> inHeader(name, text));
    }

    private boolean inHeader(String name, String text) {
        if (NOT_THE_SENDERS.matcher(name).matches()) {
            return false;
        }
        String value = name.equals("JMSReplyTo") ? SCHEME.matcher(header(name)).replaceAll("") : header(name);
        return IdSearch.isId(value) ? IdSearch.matchesReference(value, text) : ScannedRow.contains(value, text);
    }

    private String header(String name) {
        return row.headers().getOrDefault(name, "");
    }
}
