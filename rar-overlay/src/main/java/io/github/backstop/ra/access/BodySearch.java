// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.access;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.formats.internal.XmlReferences;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds text in a body, ignoring case, without holding a decoded copy of it. */
final class BodySearch {
    private static final int WINDOW = 8192;
    /** Senders of bytes rarely declare their code page. */
    private static final List<Charset> GUESSES = Stream.of("UTF-8", "IBM037").filter(Charset::isSupported)
            .map(Charset::forName).toList();
    /** Java's serialization writes an emoji as two characters of three bytes each. */
    private static final Charset SERIALIZED = Charset.forName("CESU-8");
    private static final Set<String> ESCAPED_TYPES = Set.of("jms_map", "jms_stream");

    private BodySearch() {
    }

    static boolean contains(BrowsedMessage message, String text) {
        Optional<Charset> declared = message.charset();
        Stream<Charset> guesses = declared.isPresent() && message.isText() ? Stream.empty() : GUESSES.stream();
        ByteBuffer body = searchable(message.body(), declared.orElse(StandardCharsets.UTF_8));
        String type = message.properties().getOrDefault("mcd.Msd", "");
        boolean escaped = ESCAPED_TYPES.contains(type);
        Stream<Charset> serialized = type.equals("jms_object") ? Stream.of(SERIALIZED) : Stream.empty();
        return Stream.concat(Stream.concat(declared.stream(), guesses), serialized).distinct()
                .anyMatch(charset -> contains(body.duplicate(), charset, escaped, fold(text)));
    }

    /** A match would confirm a guess at a masked value. Masks need the whole text, so this costs a copy. */
    private static ByteBuffer searchable(ByteBuffer body, Charset declared) {
        Privacy privacy = Privacy.ofThisServer();
        if (!privacy.masksAnything()) {
            return body;
        }
        byte[] bytes = new byte[body.remaining()];
        body.get(bytes);
        return ByteBuffer.wrap(privacy.body(bytes, declared));
    }

    /** @param escaped whether to look both at the stored text, which the pages show, and at what the bean reads */
    private static boolean contains(ByteBuffer body, Charset charset, boolean escaped, String wanted) {
        CharsetDecoder decoder = charset.newDecoder().onMalformedInput(CodingErrorAction.REPLACE)
                .onUnmappableCharacter(CodingErrorAction.REPLACE);
        CharBuffer window = CharBuffer.allocate(Math.min(WINDOW, body.remaining() + 2));
        int longestMatch = wanted.length() * (escaped ? XmlReferences.LONGEST : 1);
        String overlap = "";
        boolean more = true;
        while (more) {
            more = decoder.decode(body, window.clear(), true).isOverflow();
            String text = overlap + window.flip();
            if (fold(text).contains(wanted) || (escaped && fold(XmlReferences.decode(text)).contains(wanted))) {
                return true;
            }
            overlap = text.substring(Math.max(0, text.length() - longestMatch));
        }
        return false;
    }

    /** Lower case has a sigma of its own for the end of a word, and the wanted text may end inside one. */
    static String fold(String text) {
        return text.toLowerCase(Locale.ROOT).replace('\u03c2', '\u03c3');
    }
}
