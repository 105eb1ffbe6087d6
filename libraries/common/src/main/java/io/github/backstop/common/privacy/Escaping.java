// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import io.github.backstop.formats.internal.XmlReferences;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Applies masks to what a text says once its escapes are decoded. */
enum Escaping {
    /** {@code %40} and {@code +} in a form body or a URL. */
    FORM(Pattern.compile("(?i)\\+|%[0-7][0-9a-f]|%[cd][0-9a-f]%[89ab][0-9a-f]|%e[0-9a-f](?:%[89ab][0-9a-f]){2}")),
    /** A character reference in the value of a map message or of an XML element. */
    XML(XmlReferences.PATTERN),
    /** An escape in a JSON string, with more backslashes if that JSON is itself in a string. */
    JSON(Pattern.compile("\\\\{1,4}+(?:u\\p{XDigit}{4}|/)")),
    /** A digit of another script. Only card numbers are read like this, after any of the other decodings. */
    DIGIT(Pattern.compile("[\\p{Nd}&&[^0-9]]"));

    static final List<Escaping> OF_ALL_MASKS = List.of(FORM, XML, JSON);

    private final Pattern pattern;

    Escaping(Pattern pattern) {
        this.pattern = pattern;
    }

    void find(List<Mask> masks, String text, BitSet hidden) {
        Matcher escape = pattern.matcher(text);
        if (!escape.find()) {
            return;
        }
        String decoded = escape.replaceAll(one -> Matcher.quoteReplacement(decode(one.group())));
        BitSet found = new BitSet();
        masks.forEach(mask -> mask.find(decoded, found));
        // Walks both texts in step, an escape or a plain character at a time.
        for (int at = 0, index = 0; index < found.length();) {
            boolean escaped = escape.region(at, text.length()).lookingAt();
            int end = escaped ? escape.end() : at + 1;
            if (found.get(index)) {
                hidden.set(at, end);
            }
            index += escaped ? decode(escape.group()).length() : 1;
            at = end;
        }
    }

    private String decode(String escape) {
        return switch (this) {
            case FORM -> URLDecoder.decode(escape, StandardCharsets.UTF_8);
            case XML -> XmlReferences.character(escape);
            case JSON -> escape.endsWith("/") ? "/" : jsonCharacter(escape);
            case DIGIT -> String.valueOf(Character.digit(escape.codePointAt(0), 10));
        };
    }

    /** A quote and a backslash keep an escape, or they would seem to end the string that they are part of. */
    private static String jsonCharacter(String escape) {
        char character = (char) HexFormat.fromHexDigits(escape, escape.length() - 4, escape.length());
        return character == '"' || character == '\\' ? "\\" + character : String.valueOf(character);
    }
}
