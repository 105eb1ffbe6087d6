// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import io.github.backstop.port.internal.privacy.Privacy;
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
                .anyMatch(charset -> contains(searchable(message.body(), charset), charset, fold(text)));
    }

    /** A match would confirm a guess at a masked value. Masks need the whole text, so this costs a copy. */
    private static ByteBuffer searchable(ByteBuffer body, Charset charset) {
        Privacy privacy = Privacy.ofThisServer();
        return privacy.masksAnything() ? charset.encode(privacy.text(charset.decode(body).toString())) : body;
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
