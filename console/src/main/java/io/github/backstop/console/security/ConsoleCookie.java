// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;
import java.util.stream.Stream;

/** The console's cookies. It writes the header itself, because Payara and Servlet 4 cannot set SameSite. */
enum ConsoleCookie {

    SESSION("BACKSTOP", "Strict"),
    /** This and the next must come back with the redirect from the identity provider, which is another site. */
    RETURN_ADDRESS("BACKSTOP_RETURN", "Lax"),
    SIGN_ON("BACKSTOP_SIGN_ON", "Lax");

    private final String cookieName;
    private final String sameSite;

    ConsoleCookie(String cookieName, String sameSite) {
        this.cookieName = cookieName;
        this.sameSite = sameSite;
    }

    /** Returns the first value that has the expected form. */
    Optional<String> read(HttpServletRequest request, String pattern) {
        return Stream.ofNullable(request.getCookies()).flatMap(Stream::of)
                .filter(cookie -> cookie.getName().equals(cookieName)).map(Cookie::getValue)
                .filter(value -> value != null && value.matches(pattern)).findFirst();
    }

    void write(HttpServletRequest request, HttpServletResponse response, String value) {
        response.addHeader("Set-Cookie", header(request, value));
    }

    void delete(HttpServletRequest request, HttpServletResponse response) {
        response.addHeader("Set-Cookie", header(request, "") + "; Max-Age=0");
    }

    private String header(HttpServletRequest request, String value) {
        String path = request.getContextPath().isEmpty() ? "/" : request.getContextPath();
        return cookieName + "=" + value + "; Path=" + path + "; HttpOnly; SameSite=" + sameSite
                + (Client.of(request).secure() ? "; Secure" : "");
    }
}
