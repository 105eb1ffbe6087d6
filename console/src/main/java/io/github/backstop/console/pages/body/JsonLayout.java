// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.body;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Indents JSON and changes only the white space between tokens. A parser would refuse a truncated body and normalize
 * numbers, escapes and duplicate keys, which may be the very reason why the message failed.
 */
final class JsonLayout {

    private static final Pattern TOKEN = Pattern.compile(
            "\\G\\s*+(\"(?:[^\"\\\\]++|\\\\.?)*+\"?|\\{}|\\[]|[{}\\[\\],:]|[^\\s\"{}\\[\\],:]++(?=\\s*+(?:[,}\\]]|$)))",
            Pattern.DOTALL);

    private JsonLayout() { }

    /** Returns nothing if the text does not look like JSON. */
    static List<Token> of(String text) {
        List<Token> tokens = new ArrayList<>();
        Matcher matcher = TOKEN.matcher(text);
        int depth = 0;
        int end = 0;
        while ((end == 0 || depth > 0) && matcher.find()) {
            String token = matcher.group(1);
            end = matcher.end();
            switch (token) {
                case "{", "[" -> Collections.addAll(tokens, Token.plain(token), Token.newLine(++depth));
                case "}", "]" -> Collections.addAll(tokens, Token.newLine(--depth), Token.plain(token));
                case "," -> Collections.addAll(tokens, Token.plain(token), Token.newLine(depth));
                case ":" -> tokens.add(Token.plain(": "));
                default -> tokens.add(new Token(text.startsWith(":", end) ? "name" : valueStyle(token), token));
            }
        }
        return end == text.length() ? tokens : List.of();
    }

    private static String valueStyle(String token) {
        return token.startsWith("\"") ? "string" : "literal";
    }
}
