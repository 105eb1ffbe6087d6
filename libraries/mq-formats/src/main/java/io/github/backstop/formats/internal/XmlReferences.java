// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.internal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** XML's character references, with which IBM's client writes properties and the values of a map or stream. */
public final class XmlReferences {
    public static final Pattern PATTERN = Pattern.compile("&(?:lt|gt|amp|apos|quot|#\\d{1,6}|#x\\p{XDigit}{1,5});");
    /** The length of the longest match of {@link #PATTERN}. */
    public static final int LONGEST = 9;

    private XmlReferences() {
    }

    /** Escapes an element's text. */
    public static String encode(String text) {
        return encodeSupplementary(text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"));
    }

    /**
     * Writes each character beyond the basic plane, such as an emoji, by its number. IBM's client does the same, and
     * cannot read a message whose MQRFH2 has one as it is.
     */
    public static String encodeSupplementary(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().forEach(point -> {
            if (Character.isBmpCodePoint(point)) {
                escaped.appendCodePoint(point);
            } else {
                escaped.append("&#x").append(Integer.toHexString(point)).append(';');
            }
        });
        return escaped.toString();
    }

    /** Replaces each reference with its character. The text may be a fragment, or no XML at all. */
    public static String decode(String text) {
        return PATTERN.matcher(text).replaceAll(reference -> Matcher.quoteReplacement(character(reference.group())));
    }

    /** @param reference a match of {@link #PATTERN} */
    public static String character(String reference) {
        String name = reference.substring(1, reference.length() - 1);
        return switch (name) {
            case "lt" -> "<";
            case "gt" -> ">";
            case "amp" -> "&";
            case "apos" -> "'";
            case "quot" -> "\"";
            default -> Character.toString(name.startsWith("#x") ? Integer.parseInt(name.substring(2), 16)
                    : Integer.parseInt(name.substring(1)));
        };
    }
}
