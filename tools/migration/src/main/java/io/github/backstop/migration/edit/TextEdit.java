// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.edit;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Replaces parts of a file. Every other byte stays, whatever the encoding; what is inserted must be ASCII. */
final class TextEdit {
    private record Replacement(int start, int end, String text) { }

    final String text;

    private final Charset charset;
    private final String newline;
    private final List<Replacement> replacements = new ArrayList<>();

    TextEdit(byte[] bytes, Charset encoding) {
        // One character for each byte keeps even those that the encoding would not write back as they were.
        charset = Arrays.equals("<".getBytes(encoding), new byte[] {'<'}) ? StandardCharsets.ISO_8859_1 : encoding;
        text = new String(bytes, charset);
        newline = text.contains("\r\n") ? "\r\n" : text.contains("\r") && !text.contains("\n") ? "\r" : "\n";
    }

    /** The positions are those of the original text. */
    void replace(int start, int end, String replacement) {
        if (!text.substring(start, end).equals(replacement)) {
            replacements.add(new Replacement(start, end, replacement.replaceAll("\r?\n", newline)));
        }
    }

    void insert(int position, String addition) {
        replace(position, position, addition);
    }

    /** Returns a line break with the indentation of the text at a position, or nothing if it starts no line. */
    String lineBreakAt(int position) {
        int start = position;
        while (start > 0 && " \t".indexOf(text.charAt(start - 1)) >= 0) {
            start--;
        }
        return start > 0 && endsLine(start - 1) ? "\n" + text.substring(start, position) : "";
    }

    int lineBreaks(int start, int end) {
        return (int) IntStream.range(start, end).filter(this::endsLine).count();
    }

    private boolean endsLine(int position) {
        return text.charAt(position) == '\n' || (text.charAt(position) == '\r' && !text.startsWith("\n", position + 1));
    }

    /** Returns nothing if nothing has changed. */
    Optional<byte[]> result() {
        replacements.sort(Comparator.comparingInt(Replacement::start).thenComparingInt(Replacement::end));
        StringBuilder result = new StringBuilder();
        int end = 0;
        for (Replacement one : replacements) {
            result.append(text, end, one.start()).append(one.text());
            end = one.end();
        }
        return Optional.of(result.append(text, end, text.length()).toString().getBytes(charset))
                .filter(any -> !replacements.isEmpty());
    }
}
