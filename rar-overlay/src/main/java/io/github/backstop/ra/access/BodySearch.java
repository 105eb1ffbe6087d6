// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds text in a body, ignoring case, without holding a decoded copy of it. */
final class BodySearch {
    private static final int WINDOW = 8192;
    /** Senders of bytes rarely declare their code page. */
    private static final List<Charset> GUESSES = Stream.of("UTF-8", "IBM037").filter(Charset::isSupported)
            .map(Charset::forName).toList();

    private BodySearch() {
    }

    static boolean contains(BrowsedMessage message, String text) {
        Optional<Charset> declared = message.charset();
        Stream<Charset> guesses = declared.isPresent() && message.isText() ? Stream.empty() : GUESSES.stream();
        return Stream.concat(declared.stream(), guesses).distinct()
                .anyMatch(charset -> contains(message.body(), charset, fold(text)));
    }

    private static boolean contains(ByteBuffer body, Charset charset, String wanted) {
        CharsetDecoder decoder = charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE);
        CharBuffer window = CharBuffer.allocate(Math.min(WINDOW, body.remaining() + 2));
        String overlap = "";
        boolean more = true;
        while (more) {
            more = decoder.decode(body, window.clear(), true).isOverflow();
            String text = overlap + fold(window.flip().toString());
            if (text.contains(wanted)) {
                return true;
            }
            overlap = text.substring(Math.max(0, text.length() - wanted.length()));
        }
        return false;
    }

    static String fold(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
