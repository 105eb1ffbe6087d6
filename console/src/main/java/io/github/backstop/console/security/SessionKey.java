// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;

/**
 * The session cookie: three random values, so that any server can check a request's token without stored state.
 *
 * @param id     names the stored login, if there is one
 * @param secret decrypts it; no server keeps this
 * @param token  must come with each change; another site can make a browser send its cookie, but cannot read this
 */
record SessionKey(String id, String secret, String token) {

    private static final int PART_BYTES = 32;
    static final String PATTERN = "[0-9a-f]{64}(?:-[0-9a-f]{64}){2}";
    private static final SecureRandom RANDOM = new SecureRandom();

    static SessionKey random() {
        return new SessionKey(part(), part(), part());
    }

    static SessionKey parse(String cookie) {
        String[] parts = cookie.split("-", -1);
        return new SessionKey(parts[0], parts[1], parts[2]);
    }

    String cookie() {
        return id + "-" + secret + "-" + token;
    }

    byte[] secretBytes() {
        return HexFormat.of().parseHex(secret);
    }

    boolean accepts(String given) {
        return given != null && MessageDigest.isEqual(token.getBytes(StandardCharsets.US_ASCII),
                given.getBytes(StandardCharsets.UTF_8));
    }

    private static String part() {
        byte[] bytes = new byte[PART_BYTES];
        RANDOM.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    @Override
    public String toString() {
        return "SessionKey";
    }
}
