// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.internal;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** XML's character references, with which IBM's client writes the values of a map or stream message. */
public final class XmlReferences {
    public static final Pattern PATTERN = Pattern.compile("&(?:lt|gt|amp|apos|quot|#\\d{1,6}|#x\\p{XDigit}{1,5});");
    /** The length of the longest match of {@link #PATTERN}. */
    public static final int LONGEST = 9;

    private XmlReferences() {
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
