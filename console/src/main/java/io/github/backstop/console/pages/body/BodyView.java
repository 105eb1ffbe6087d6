// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.body;

import io.github.backstop.common.log.HexDump;
import io.github.backstop.formats.internal.CodePages;
import io.github.backstop.formats.internal.TextCut;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A message body in the form that the reader chose.
 *
 * @param mode    one of {@code modes}: formatted, text or hex
 * @param charset empty if the provider has already decoded the text
 */
public record BodyView(String mode, List<String> modes, String charset, List<Token> tokens) {

    /** How much of a body a page reads unless it is asked for more. */
    public static final int PREVIEW_BYTES = 65_536;

    private static final List<Integer> CCSIDS = List.of(1208, 1201, 1202, 819, 1250, 1251, 1252, 850, 37, 273, 277, 278,
            280, 284, 285, 297, 500, 1047, 1140, 930, 943, 1392);

    /** An empty mode picks the most readable one. */
    public static BodyView of(byte[] bytes, boolean whole, String charsetName, String mode) {
        Charset charset = charset(charsetName);
        String text = TextCut.decode(bytes, charset, whole);
        boolean hex = mode.equals("hex") || (mode.isEmpty() && isBinary(text));
        BodyView decoded = of(text, mode);
        return new BodyView(hex ? "hex" : decoded.mode, Stream.concat(decoded.modes.stream(), Stream.of("hex"))
                .toList(), charset.name(), hex ? List.of(Token.plain(HexDump.of(bytes, charset))) : decoded.tokens);
    }

    public static BodyView of(String text, String mode) {
        List<Token> formatted = layout(text.substring(0, Math.min(text.length(), PREVIEW_BYTES)));
        List<String> modes = formatted.isEmpty() ? List.of("text") : List.of("formatted", "text");
        return formatted.isEmpty() || mode.equals("text") || text.length() > PREVIEW_BYTES
                ? new BodyView("text", modes, "", List.of(Token.plain(text)))
                : new BodyView("formatted", modes, "", formatted);
    }

    /** Returns the label of each code page to choose from, by Java's name. */
    public Map<String, String> codePages() {
        Map<String, String> labels = new LinkedHashMap<>();
        for (int ccsid : CCSIDS) {
            if (Charset.isSupported(CodePages.charsetName(ccsid))) {
                String name = Charset.forName(CodePages.charsetName(ccsid)).name();
                labels.put(name, ccsid + " (" + name + ")");
            }
        }
        labels.putIfAbsent(charset, charset);
        return labels;
    }

    private static List<Token> layout(String text) {
        String document = (text.startsWith("\ufeff") ? text.substring(1) : text).strip();
        if (document.startsWith("<")) {
            return XmlLayout.of(document);
        }
        return document.startsWith("{") || document.startsWith("[") ? JsonLayout.of(document) : List.of();
    }

    private static boolean isBinary(String text) {
        return text.chars().anyMatch(c -> c == 0xfffd || (Character.isISOControl(c) && !Character.isWhitespace(c)));
    }

    private static Charset charset(String name) {
        try {
            return name.isEmpty() ? StandardCharsets.UTF_8 : Charset.forName(name);
        } catch (IllegalArgumentException unknown) {
            throw new IllegalArgumentException("Unknown code page " + name + ".", unknown);
        }
    }
}
