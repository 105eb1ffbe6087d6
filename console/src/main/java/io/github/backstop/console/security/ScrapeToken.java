// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.common.ServerProperties;
import io.github.backstop.console.log.ConsoleMessage;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.MessageDigest;

/** A secret that opens the metrics and nothing else, for a scraper that is no user of the server. */
final class ScrapeToken {

    /** A system property of the server. Not set: only users may read the metrics. */
    static final String PROPERTY = "backstop.metrics.token";
    /** Names a file that holds the token. Servers log their system properties, so this is the safer way. */
    static final String FILE_PROPERTY = "backstop.metrics.tokenFile";
    /** A shorter one could be guessed. */
    static final int SHORTEST = 16;

    private static final String BEARER = "Bearer ";
    private static final int LARGEST_FILE = 4096;

    private ScrapeToken() {
    }

    /** Whether the request wants the metrics and carries the token. */
    static boolean opens(HttpServletRequest request) {
        String header = request.getHeader("Authorization");
        if (!request.getServletPath().equals("/metrics") || header == null || !header.startsWith(BEARER)) {
            return false;
        }
        String offered = header.substring(BEARER.length()).strip();
        String token = ServerProperties.ofThisServer().get(PROPERTY).orElse("");
        String file = ServerProperties.ofThisServer().get(FILE_PROPERTY).orElse("");
        return (!token.isEmpty() && matches(token, offered, PROPERTY))
                || (!file.isEmpty() && matchesFile(file, offered));
    }

    /** Read for each scrape, so that the token can be replaced without a restart. */
    private static boolean matchesFile(String file, String offered) {
        try {
            String token = SettingsFile.read(Path.of(file), LARGEST_FILE, "").strip();
            if (!token.matches("[ -~]*")) {
                throw new IOException("expected one line of ASCII, of at most " + LARGEST_FILE + " bytes");
            }
            return matches(token, offered, "the token in " + file);
        } catch (IOException | InvalidPathException e) {
            ConsoleMessage.TOKEN_FILE_UNREADABLE.log(FILE_PROPERTY, file, e);
            return false;
        }
    }

    private static boolean matches(String token, String offered, String source) {
        if (token.length() < SHORTEST) {
            ConsoleMessage.SHORT_TOKEN.log(source, SHORTEST);
            return false;
        }
        return MessageDigest.isEqual(token.getBytes(StandardCharsets.UTF_8), offered.getBytes(StandardCharsets.UTF_8));
    }
}
