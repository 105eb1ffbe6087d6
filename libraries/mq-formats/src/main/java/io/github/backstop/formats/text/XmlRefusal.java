// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.formats.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says why a parser has refused an XML file. It names neither a wrong encoding nor an invisible character. */
public final class XmlRefusal {
    private static final Pattern DECLARATION =
            Pattern.compile("\ufeff?<\\?xml\\s[^>]*?encoding\\s*=\\s*[\"']([A-Za-z][\\w.-]*)");
    private static final int LONGEST_DECLARATION = 512;

    private XmlRefusal() { }

    /** @param line at which the parser has stopped */
    public static String cause(byte[] xml, int line, String parsersWords) {
        for (String saved : List.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE")) {
            Matcher declaration = DECLARATION.matcher(start(xml, Charset.forName(saved)));
            if (declaration.lookingAt() && Charset.isSupported(declaration.group(1))) {
                Charset declared = Charset.forName(declaration.group(1));
                if (!start(xml, declared).contains("<?xml")) {
                    return mismatch(declaration.group(1), "saved as " + saved);
                } else if (!isValid(xml, declared)) {
                    return mismatch(declaration.group(1), "saved in another encoding");
                }
                return withNote(parsersWords, new String(xml, declared), line);
            }
        }
        return withNote(parsersWords, new String(xml, ByteOrderMark.orUtf8(xml)), line);
    }

    private static String start(byte[] xml, Charset charset) {
        return new String(xml, 0, Math.min(xml.length, LONGEST_DECLARATION), charset);
    }

    private static boolean isValid(byte[] xml, Charset charset) {
        try {
            charset.newDecoder().decode(ByteBuffer.wrap(xml));
            return true;
        } catch (CharacterCodingException invalid) {
            return false;
        }
    }

    private static String mismatch(String declared, String saved) {
        return "it declares the encoding " + declared + ", but is " + saved + ". Save it as " + declared
                + ", or correct its first line";
    }

    private static String withNote(String parsersWords, String text, int line) {
        String note = new InvisibleCharacters(text.replaceFirst("^\ufeff", "")).noteOnLine(line);
        return note.isEmpty() ? parsersWords : parsersWords.replaceFirst("\\.$", "") + note;
    }
}
