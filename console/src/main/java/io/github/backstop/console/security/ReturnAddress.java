// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;

/** The page to show after the login. It is kept in the session, so that no link can point it at another site. */
public final class ReturnAddress {

    private static final String ATTRIBUTE = ReturnAddress.class.getName();

    private ReturnAddress() {
    }

    static void remember(HttpServletRequest request) {
        String path = request.getServletPath().isEmpty() ? "/" : request.getServletPath();
        String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        // the login page would otherwise replace the HTTP session
        ConsoleSession.of(request);
        request.getSession(true).setAttribute(ATTRIBUTE, path + query);
    }

    /** Returns the remembered page, or the overview. Call it before the login replaces the session. */
    public static String of(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        return request.getContextPath()
                + (session != null && session.getAttribute(ATTRIBUTE) instanceof String page ? page : "/");
    }
}
