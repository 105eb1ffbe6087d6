// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import com.ibm.mq.MQException;
import com.ibm.mq.MQMessage;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.dlq.Letter;
import io.github.backstop.dlq.Reasons;
import io.github.backstop.formats.Format;
import io.github.backstop.formats.FormatException;
import io.github.backstop.formats.HeaderWalk;
import io.github.backstop.formats.NameValue;
import io.github.backstop.formats.NameValueFolder;
import io.github.backstop.formats.RulesAndFormattingHeader2;
import io.github.backstop.platform.ProviderNames;
import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.port.management.ScannedMessage;
import io.github.backstop.ra.requeue.Lifetimes;
import io.github.backstop.ra.requeue.MessageTraits;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A message, or its start, with its headers parsed. A damaged header counts as body.
 *
 * @param booleans the properties whose 1 or 0 is true or false
 */
record BrowsedMessage(MessageName name, Letter letter, HeaderWalk walk, Map<String, String> properties,
        Set<String> booleans) {
    /** MQ accepts a higher priority, and queues the message at this one. */
    private static final int MAX_PRIORITY = 9;
    private static final DateTimeFormatter HEADER_TIME = DateTimeFormatter.ofPattern("uuuuMMddHHmmssSS", Locale.ROOT);

    static BrowsedMessage of(MessageName name, MQMessage message) {
        Letter letter = Letter.of(message);
        HeaderWalk walk = MessageCopies.headers(message, letter.data());
        Map<String, String> properties = new HashMap<>();
        Set<String> booleans = new HashSet<>();
        Privacy privacy = Privacy.ofThisServer();
        readProperties(walk, letter.data()).forEach((key, value) -> {
            properties.put(key, privacy.property(key, Objects.toString(value.text(), "")));
            if (value.type().equals("boolean")) {
                booleans.add(key);
            }
        });
        return new BrowsedMessage(name, letter, walk, properties, booleans);
    }

    private static Map<String, NameValue> readProperties(HeaderWalk walk, byte[] data) {
        Map<String, NameValue> found = new HashMap<>();
        for (HeaderWalk.Header header : walk.headers()) {
            try {
                if (header.format().equals(Format.RF_HEADER_2.text())) {
                    RulesAndFormattingHeader2.read(header.in(data)).folders().stream().map(NameValueFolder::parse)
                            .forEach(folder -> folder.values().forEach(value -> found.put(
                                    folder.name() + '.' + value.name(), value)));
                }
            } catch (FormatException ignored) {
                // the message must still be listed; its detail view shows the damage
            }
        }
        return found;
    }

    int length() {
        return Math.max(letter.descriptor().getTotalMessageLength(), letter.data().length);
    }

    boolean isWhole() {
        return letter.data().length == length();
    }

    /** IBM's client gives a dead letter a new MsgId, so only the fingerprint of all its data leads to its cause. */
    boolean hasLostItsId() {
        return letter.header().filter(header -> ProviderNames.isIbmsClient(header.putApplName())).isPresent();
    }

    boolean isText() {
        return walk.format().equals(Format.STRING.text());
    }

    ByteBuffer body() {
        return ByteBuffer.wrap(letter.data()).position(walk.bodyOffset()).slice();
    }

    Optional<Charset> charset() {
        try {
            return Optional.of(walk.representation().charsetOf(body()));
        } catch (FormatException unknown) {
            return Optional.empty();
        }
    }

    String correlationId() {
        return properties.getOrDefault("jms.Cid", correlId());
    }

    private String correlId() {
        byte[] id = letter.descriptor().correlationId;
        return Arrays.equals(id, CMQC.MQCI_NONE) ? "" : "ID:" + HexFormat.of().formatHex(id);
    }

    /** Empty for a reply's, which is a MsgId and so begins with the queue manager's name. */
    String correlationText() {
        byte[] id = letter.descriptor().correlationId;
        return IdSearch.isGenerated(HexFormat.of().formatHex(id)) ? "" : new String(id, StandardCharsets.UTF_8);
    }

    ScannedMessage summary(boolean matches, boolean unsearched) throws MQException {
        ScannedMessage.DeadLetterInfo dead = letter.header().map(header -> new ScannedMessage.DeadLetterInfo(
                header.reason(), Reasons.name(header.reason()),
                Reasons.inWords(header.reason(), header.destinationQueue().strip()),
                header.destinationQueue().strip(), header.destinationQueueManager().strip())).orElse(null);
        String fingerprint = MessageTraits.fingerprint(letter.descriptor()).text();
        return new ScannedMessage(name.toString(), name.messageId(), fingerprint,
                correlationId(), time(), length(), walk.format(),
                MessageOrigin.jmsDestination(letter.descriptor(), letter.data()).orElse(""),
                dead, property("usr.backstop_exception"), property("usr.backstop_at").split(" at ", 2)[0],
                property("usr.backstop_message"), matches,
                Lifetimes.expiry(letter.descriptor()).map(Instant::toEpochMilli).orElse(0L),
                MessageOrigin.topic(letter.descriptor(), letter.data()), correlId(), unsearched,
                Math.min(letter.descriptor().priority, MAX_PRIORITY));
    }

    QueueAccessMXBean.MessageHeaders headers() {
        List<Map.Entry<String, String>> fields = letter.fields();
        return new QueueAccessMXBean.MessageHeaders(name.toString(), fields.stream().map(Map.Entry::getKey).toList(),
                fields.stream().map(Map.Entry::getValue).toList(), walk.format(),
                walk.representation().codedCharSetId(), charset().map(Charset::name).orElse(""),
                length() - walk.bodyOffset());
    }

    private String property(String key) {
        return properties.getOrDefault(key, "");
    }

    private long time() {
        long put = letter.descriptor().putDateTime == null ? 0 : letter.descriptor().putDateTime.getTimeInMillis();
        try {
            return letter.header().map(header -> LocalDateTime.parse(header.putDate() + header.putTime(), HEADER_TIME)
                    .toInstant(ZoneOffset.UTC).toEpochMilli()).orElse(put);
        } catch (DateTimeException blank) {
            return put;
        }
    }
}
