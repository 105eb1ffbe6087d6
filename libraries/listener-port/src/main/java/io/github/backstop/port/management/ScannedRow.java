// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.management;

import io.github.backstop.port.message.MessageContent;
import io.github.backstop.port.message.QueuedMessage;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * One message of a scan, without its body.
 *
 * @param whole whether all of the body was searched
 * @param found those of the scan's texts that are in the body
 */
public record ScannedRow(String messageId, String putTime, String format, String origin, Map<String, String> headers,
        boolean whole, List<String> found) {
    public static ScannedRow of(MessageContent content, List<String> texts) {
        QueuedMessage message = content.message();
        return new ScannedRow(message.messageId(), message.putTime(), message.format(), message.origin(),
                content.headers(), content.whole(), foundIn(content.body(), content.text(), texts));
    }

    /** @param body text, or else bytes in hexadecimal, which are taken for UTF-8 */
    public static List<String> foundIn(String body, boolean isText, List<String> texts) {
        String decoded = isText ? body : new String(HexFormat.ofDelimiter(" ").parseHex(body), StandardCharsets.UTF_8);
        return texts.stream().filter(text -> contains(decoded, text)).toList();
    }

    /** Ignores case. */
    public static boolean contains(String text, String part) {
        return text.toLowerCase(Locale.ROOT).contains(part.toLowerCase(Locale.ROOT));
    }
}
