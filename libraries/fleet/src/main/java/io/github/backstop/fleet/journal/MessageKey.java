// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.port.management.ScannedMessage;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Identifies a message, wherever it has been moved.
 *
 * @param messageId   its JMSMessageID; for a copy made behind a wrapped adapter, its backstop_messageId property
 * @param fingerprint the text of the adapter's Fingerprint, which tells apart messages with one id; may be empty
 * @param correlId    tells apart the copies of a publication in a look-up; may be empty, and is never stored
 */
public record MessageKey(String messageId, String fingerprint, String correlId) {

    private static final int NAME_DIGITS = 8;
    static final String PUT_TIME = hash("putTime");
    static final String BYTES = hash("bytes");
    private static final List<String> DECODED = List.of(hash("text"), hash("elements"));
    static final List<String> BODY = Stream.concat(Stream.of(BYTES), DECODED.stream()).toList();
    private static final String CORRELATION = hash("correlationId");
    private static final Pattern CORREL_ID = Pattern.compile("ID:(?!0+$)[0-9a-f]{48}");
    /** Each move rewrites the failure details, so they would make an earlier failure look closer than the latest. */
    private static final List<String> DETAILS = Stream.of("exception", "message", "at", "failures", "times", "bean",
            "server").map(name -> hash("usr.backstop_" + name)).toList();

    public MessageKey(String messageId, String fingerprint) {
        this(messageId, fingerprint, "");
    }

    public static MessageKey of(ScannedMessage message) {
        return new MessageKey(message.messageId(), message.fingerprint()).ofCopy(message.correlationId());
    }

    /** Adds the JMSCorrelationID, unless it is a sender's own text, which all copies share. */
    public MessageKey ofCopy(String correlationId) {
        return new MessageKey(messageId, fingerprint, CORREL_ID.matcher(correlationId).matches() ? correlationId : "");
    }

    /** Returns whether a failure with these traits had another CorrelId, as another subscription's copy does. */
    boolean isOtherCopy(Map<String, String> failed) {
        return !correlId.isEmpty() && failed.containsKey(CORRELATION)
                && !failed.get(CORRELATION).equals(traits().getOrDefault(CORRELATION, hash(correlId)));
    }

    /** Returns the part of the fingerprint that no move or conversion changes, or an empty string. */
    String putTimeHash() {
        return traits().getOrDefault(PUT_TIME, "");
    }

    /** Returns an empty string if the body was not read whole. */
    public String bodyHash() {
        return traits().getOrDefault(BYTES, "");
    }

    /**
     * Returns a key to compare a browsed message with a stored one. It lacks the checksums of the decoded body, which
     * releases before 0.13.0 took in other charsets or not at all. The checksum of the bytes says as much.
     */
    public MessageKey undecoded() {
        if (bodyHash().isEmpty()) {
            return this;
        }
        return new MessageKey(messageId, Stream.of(fingerprint.split("\\."))
                .filter(part -> DECODED.stream().noneMatch(part::startsWith)).collect(Collectors.joining(".")),
                correlId);
    }

    /** Returns whether a queue manager made the id: it begins with AMQ, or on z/OS with CSQ. */
    boolean hasGeneratedId() {
        return IdSearch.isGenerated(messageId);
    }

    /** Returns the hash of each trait's value by the hash of its name. */
    Map<String, String> traits() {
        Map<String, String> traits = new HashMap<>();
        for (String part : fingerprint.split("\\.", -1)) {
            if (part.length() == 2 * NAME_DIGITS) {
                traits.put(part.substring(0, NAME_DIGITS), part.substring(NAME_DIGITS));
            }
        }
        DETAILS.forEach(traits::remove);
        return traits;
    }

    private static String hash(String name) {
        CRC32C checksum = new CRC32C();
        checksum.update(name.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }
}
