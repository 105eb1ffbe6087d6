// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.port.failure;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * Tells apart messages that share an id, as they may on IBM MQ. It stays the same when a message is redelivered.
 *
 * <p>The text is stored, so its format must not change: for each trait, the CRC-32C of its name and of its value as 16
 * hexadecimal digits, with a dot between traits. It has at most 340 characters.
 *
 * @param text empty if only the id is known
 */
public record Fingerprint(String text) {
    public static final Fingerprint NONE = new Fingerprint("");

    private static final int MAX_TRAITS = 20;
    private static final int NAME_DIGITS = 8;

    /** Hashes traits such as the put time or a checksum of the body. Those past the limit count as one. */
    public static Fingerprint of(Map<String, String> traits) {
        TreeMap<String, String> left = new TreeMap<>(traits);
        List<String> parts = new ArrayList<>();
        while (!left.isEmpty() && parts.size() < MAX_TRAITS - 1) {
            Map.Entry<String, String> trait = left.pollFirstEntry();
            parts.add(hash(trait.getKey()) + hash(trait.getValue()));
        }
        if (!left.isEmpty()) {
            parts.add(hash(String.join("\0", left.keySet())) + hash(String.join("\0", left.values())));
        }
        return new Fingerprint(String.join(".", parts));
    }

    private static String hash(String value) {
        return HexFormat.of().toHexDigits(checksum(value));
    }

    /** Returns the number whose hexadecimal digits stand for this name or value in the text. */
    public static int checksum(String value) {
        CRC32C checksum = new CRC32C();
        checksum.update(value.getBytes(StandardCharsets.UTF_8));
        return (int) checksum.getValue();
    }

    /** Returns the digits of a trait's value, or an empty string if it lacks that trait. */
    public String hashOf(String trait) {
        String name = hash(trait);
        return parts().stream().filter(part -> part.length() == 2 * NAME_DIGITS && part.startsWith(name))
                .map(part -> part.substring(NAME_DIGITS)).findFirst().orElse("");
    }

    /** Returns whether the two agree in every trait that both have. A browsed or moved message has other traits. */
    public boolean matches(Fingerprint other) {
        List<String> theirs = other.parts();
        return parts().stream().noneMatch(own -> theirs.stream()
                .anyMatch(part -> part.regionMatches(0, own, 0, NAME_DIGITS) && !part.equals(own)));
    }

    private List<String> parts() {
        return List.of(text.split("\\."));
    }

    /** Returns a map key for the message with this fingerprint and that id. */
    public String key(String messageId) {
        return text.isEmpty() ? messageId : messageId + '/' + text;
    }
}
