// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import jakarta.servlet.http.HttpServletRequest;
import java.io.Serializable;

/**
 * Who sends a request, as the server's security says.
 *
 * @param operator whether that is more than a viewer
 */
public record Caller(String user, boolean operator) implements Serializable {

    /** Roles, mapped to groups by the server: glassfish-web.xml. */
    public static final String VIEWER_ROLE = "backstop-viewer";
    public static final String OPERATOR_ROLE = "backstop-operator";

    private static final String ATTRIBUTE = Caller.class.getName();

    /** Of a request that has passed the {@link LoginFilter}. */
    public static Caller of(HttpServletRequest request) {
        return (Caller) request.getAttribute(ATTRIBUTE);
    }

    public void sends(HttpServletRequest request) {
        request.setAttribute(ATTRIBUTE, this);
    }

    public String role() {
        return operator ? OPERATOR_ROLE : VIEWER_ROLE;
    }

    /** For the port's history and the log. */
    public String at(HttpServletRequest request) {
        return user + " at " + request.getRemoteAddr();
    }
}
