// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.common.privacy;

import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Hides the whole value of a JSON member, an XML element or attribute, a map message's entry, or {@code name=value}.
 * Documents are not parsed, because exceptions quote fragments of them and poison messages are often malformed. A value
 * whose end is missing runs to the end of the text.
 */
final class FieldValues implements Mask {
    private static final int FLAGS = Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE;
    /** A comma or a space can be part of a value, as in "Lima, Ana". It ends one only before the next field. */
    private static final Pattern NEXT_FIELD = Pattern.compile(
            "(?:[,;&]\\s{0,80}+\\\\?[\"']?[\\p{L}_$@][\\p{L}\\d_.$@%\\[\\]-]{0,80}+\\\\?[\"']?\\s?[=:]"
            + "|,\\s{0,80}+\"|[,;&]?[\\r\\n]| [\\p{L}_][\\w.-]{0,80}+=|</"
            + "| at [\\w$/]{1,80}+\\.[\\w.$/<>]{1,200}+\\(|; caused by |; wrapped in )");

    private final Pattern element;
    private final Pattern tags;
    /** As IBM's client writes a map message: {@code <elt name="pin" dt='i4'>1234</elt>}. */
    private final Pattern entry;
    private final Pattern member;
    /** As PostgreSQL reports a violated constraint: {@code Key (id, name)=(1, Ana Lima)}. */
    private final Pattern key;

    FieldValues(String name) {
        String quoted = Pattern.quote(name);
        String tag = "(?:[\\w.-]++:)?" + quoted + "(?:\\s[^<>]*+(?<!/))?>";
        element = Pattern.compile("<" + tag, FLAGS);
        tags = Pattern.compile("<(/?)" + tag, FLAGS);
        entry = Pattern.compile("<elt\\s++name=([\"'])" + quoted + "\\1[^<>]*+(?<!/)>", FLAGS);
        // Chinese and Japanese sentences have the full-width forms of the colon and the equals sign.
        // The attribute "name" of a map message's entry holds its key, and no value.
        member = Pattern.compile("(?<![\\w</-])(?!(?<=<elt )name=)" + quoted
                + "(?:\\\\?[\"'])?]?\\s*+[:=\uff1a\uff1d]\\s*+", FLAGS);
        key = Pattern.compile("(?<!\\w)" + quoted + "(?!\\w)[\\w ,\":()]{0,200}?\\)=(?=\\()", FLAGS);
    }

    @Override
    public void find(String text, BitSet hidden) {
        Matcher start = element.matcher(text);
        for (int end = 0; start.find(end);) {
            end = endOfElement(text, start.end());
            hidden.set(start.end(), end);
        }
        start = entry.matcher(text);
        for (int end = 0; start.find(end);) {
            int endTag = text.indexOf("</elt>", start.end());
            end = endTag < 0 ? text.length() : endTag;
            hidden.set(start.end(), end);
        }
        for (Pattern name : List.of(member, key)) {
            start = name.matcher(text);
            for (int end = 0; start.find(end) && start.end() < text.length();) {
                end = hideValue(text, start.end(), hidden);
            }
        }
    }

    private int endOfElement(String text, int from) {
        Matcher tag = tags.matcher(text).region(from, text.length());
        for (int depth = 1; tag.find();) {
            depth += tag.group(1).isEmpty() ? 1 : -1;
            if (depth == 0) {
                return tag.start();
            }
        }
        return text.length();
    }

    /** Returns where the value ends. Its quotes or brackets stay readable. */
    private static int hideValue(String text, int start, BitSet hidden) {
        char first = text.charAt(start);
        int from = start + 1;
        int end;
        if (first == '"' || first == '\'') {
            end = endOfQuoted(text, from, first);
        } else if (text.startsWith("\\\"", start)) {
            from++;
            end = endOfQuotedInString(text, from);
        } else if (opens(first)) {
            end = endOfBracketed(text, from);
        } else {
            from = start;
            end = endOfPlain(text, from);
        }
        hidden.set(from, end);
        return end;
    }

    /** An apostrophe before a letter is part of the value, as in 'O'Neill' from a generated toString. */
    private static int endOfQuoted(String text, int from, char quote) {
        for (int at = from; at < text.length(); at++) {
            char next = at + 1 < text.length() ? text.charAt(at + 1) : ' ';
            if (text.charAt(at) == '\\' || (text.charAt(at) == quote && next == quote)) {
                at++;
            } else if (text.charAt(at) == quote && (quote == '"' || !Character.isLetter(next))) {
                return at;
            }
        }
        return text.length();
    }

    /** JSON within a JSON string has one backslash before its own quotes, and three before those of a value. */
    private static int endOfQuotedInString(String text, int from) {
        int end = text.indexOf('"', from);
        while (end >= 0 && text.startsWith("\\\\\\", end - 3)) {
            end = text.indexOf('"', end + 1);
        }
        return end < 0 ? text.length() : end;
    }

    private static int endOfBracketed(String text, int from) {
        int depth = 1;
        for (int at = from; at < text.length(); at++) {
            char here = text.charAt(at);
            if (here == '"' && text.charAt(at - 1) != '\\') {
                at = endOfQuoted(text, at + 1, here);
            } else if (opens(here)) {
                depth++;
            } else if (closes(here) && --depth == 0) {
                return at;
            }
        }
        return text.length();
    }

    private static int endOfPlain(String text, int from) {
        Matcher next = NEXT_FIELD.matcher(text);
        boolean masked = text.charAt(from) == '*';
        for (int at = from; at < text.length(); at++) {
            char here = text.charAt(at);
            // Stored texts are masked again, and what follows a masked value there is Backstop's own.
            if (closes(here) || (masked && here == ';') || next.region(at, text.length()).lookingAt()) {
                return at;
            } else if (opens(here)) {
                at = endOfBracketed(text, at + 1);
            }
            masked &= here == '*';
        }
        return text.length();
    }

    private static boolean opens(char bracket) {
        return "([{".indexOf(bracket) >= 0;
    }

    private static boolean closes(char bracket) {
        return ")]}".indexOf(bracket) >= 0;
    }
}
