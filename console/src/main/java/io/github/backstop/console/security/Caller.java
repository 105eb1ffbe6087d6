// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import jakarta.servlet.http.HttpServletRequest;

/**
 * Who sends a request.
 *
 * @param operator whether that is more than a viewer, on every port that the request concerns
 */
public record Caller(String user, boolean operator, PortRoles roles) {

    /** Roles, mapped to groups by the server: glassfish-web.xml. */
    public static final String VIEWER_ROLE = "backstop-viewer";
    public static final String OPERATOR_ROLE = "backstop-operator";

    private static final String ATTRIBUTE = Caller.class.getName();

    /** Has the role on all ports. */
    public Caller(String user, boolean operator) {
        this(user, PortRoles.onAllPorts(operator));
    }

    public Caller(String user, PortRoles roles) {
        this(user, roles.operates(PortRoles.ALL), roles);
    }

    /** Of a request that has passed the {@link LoginFilter}. */
    public static Caller of(HttpServletRequest request) {
        return (Caller) request.getAttribute(ATTRIBUTE);
    }

    public void sends(HttpServletRequest request) {
        request.setAttribute(ATTRIBUTE, this);
    }

    public boolean sees(String port) {
        return roles.sees(port);
    }

    public boolean seesAll() {
        return roles.sees(PortRoles.ALL);
    }

    public boolean operatesAll() {
        return roles.operates(PortRoles.ALL);
    }

    public String role() {
        return operator ? OPERATOR_ROLE : VIEWER_ROLE;
    }

    /** For the port's history and the log. */
    public String at(HttpServletRequest request) {
        return user + " at " + Client.of(request).address();
    }
}
