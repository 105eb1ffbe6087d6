// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.dlq;

import com.ibm.mq.MQMessage;
import io.github.backstop.port.failure.Fingerprint;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;

/**
 * A message has been taken off its queue.
 *
 * @param fingerprint tells it, with {@code correlId}, from others that have its id
 * @param began       is before the commit, and so before whatever the message meets at its target
 * @param text        says where it went, such as "deleted from BOQ"
 * @param target      the local queue that has it now; empty if there is none, or if a rule has chosen it
 */
public record Departure(String messageId, String fingerprint, String correlId, Instant began, String text,
                        String target) {
    private static final DateTimeFormatter MQMD_TIME =
            DateTimeFormatter.ofPattern("uuuuMMddHHmmssSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The put time is the one trait that needs no body, and that no move changes. */
    static Departure of(Letter letter, Instant began, String text, String target) {
        MQMessage descriptor = letter.descriptor();
        Fingerprint fingerprint = descriptor.putDateTime == null ? Fingerprint.NONE
                : Fingerprint.of(Map.of("putTime", MQMD_TIME.format(descriptor.putDateTime.toInstant())));
        return new Departure(letter.messageId(), fingerprint.text(),
                "ID:" + HexFormat.of().formatHex(descriptor.correlationId), began, text, target);
    }
}
