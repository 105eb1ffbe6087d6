// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.api;

import io.github.backstop.console.text.InvalidRequestException;
import io.github.backstop.console.text.Wording;
import io.github.backstop.fleet.ports.PortRefusedException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Reads a request's body, within a limit. */
final class RequestText {

    private RequestText() {
    }

    static byte[] bytes(InputStream body, int limit, String advice) throws IOException {
        byte[] bytes = body.readNBytes(limit + 1);
        if (bytes.length > limit) {
            throw new PortRefusedException("the request is longer than " + limit + " bytes; " + advice);
        }
        return bytes;
    }

    /** Returns the charset that the request names, or UTF-8. */
    static Charset charset(HttpServletRequest request) {
        String type = request.getHeader(HttpHeaders.CONTENT_TYPE);
        String name = type == null ? null : MediaType.valueOf(type).getParameters().get(MediaType.CHARSET_PARAMETER);
        if (name != null && !Charset.isSupported(name)) {
            throw new IllegalArgumentException("the charset " + name + " is not supported");
        }
        return name == null ? StandardCharsets.UTF_8 : Charset.forName(name);
    }

    /**
     * Refuses bytes that are invalid in the charset: replacing them would change a message.
     *
     * @param otherCure a text or a {@link Wording} that ends the refusal; may be empty
     */
    static String decode(byte[] bytes, Charset charset, Object otherCure) {
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException invalid) {
            throw new InvalidRequestException("the input is not valid %s; save the file as %s%s", charset, charset,
                    otherCure);
        }
    }
}
