// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.body;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Indents XML without parsing it, so no entity is expanded, nothing is fetched, and a broken document still shows. */
final class XmlLayout {

    private static final Pattern PART = Pattern.compile("<!--.*?(?:-->|\\z)|<!\\[CDATA\\[.*?(?:]]>|\\z)"
            + "|<(?:[^<>\"']++|\"[^\"]*+\"?|'[^']*+'?)*+>?|[^<]++", Pattern.DOTALL);

    private XmlLayout() { }

    static List<Token> of(String text) {
        List<Token> tokens = new ArrayList<>();
        Matcher matcher = PART.matcher(text);
        int depth = 0;
        boolean inLeaf = false;
        while (matcher.find()) {
            String part = matcher.group();
            if (!part.startsWith("<") || part.startsWith("<![CDATA[")) {
                if (!part.isBlank() || (inLeaf && text.startsWith("</", matcher.end()))) {
                    tokens.add(new Token("text", part));
                }
                continue;
            }
            boolean closes = part.startsWith("</");
            boolean element = !part.startsWith("<!") && !part.startsWith("<?");
            depth -= closes ? 1 : 0;
            if (!tokens.isEmpty() && !(closes && inLeaf)) {
                tokens.add(Token.newLine(depth));
            }
            tokens.add(new Token(element ? "name" : "quiet", part));
            inLeaf = element && !closes && !part.endsWith("/>");
            depth += inLeaf ? 1 : 0;
        }
        return tokens;
    }
}
