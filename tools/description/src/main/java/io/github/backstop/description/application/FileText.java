// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.application;

import io.github.backstop.formats.text.ByteOrderMark;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.input.XmlStreamReader;

/** The text of a file that is searched or edited, in the encoding that its format defines. */
public final class FileText {

    private FileText() { }

    /** A class file gives one character for each byte, so that its ASCII can be searched. */
    public static String of(String name, byte[] bytes) {
        if (name.endsWith(".class") || name.endsWith(".properties")) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
        return new String(bytes, name.matches("(?is).*\\.(xml|xmi|tld|jspx|tagx)") ? xmlCharset(bytes)
                : ByteOrderMark.orUtf8(bytes));
    }

    public static Charset xmlCharset(byte[] bytes) {
        try (XmlStreamReader reader = XmlStreamReader.builder().setByteArray(bytes).get()) {
            return Charset.forName(reader.getEncoding());
        } catch (IOException | IllegalArgumentException brokenDeclaration) {
            return ByteOrderMark.orUtf8(bytes); // it declares nothing; a parser refuses the file if it is needed
        }
    }
}
