// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.text;

import jakarta.servlet.http.HttpServletRequest;

/** Who reads the answer to a request, and so knows a parameter by its name, by an option or by a field's label. */
public enum Audience {
    PROGRAM, COMMAND, PAGE;

    /** The command and the pages' scripts name themselves in this header. */
    public static final String HEADER = "X-Backstop-Audience";

    public static Audience of(HttpServletRequest request) {
        String named = request.getHeader(HEADER);
        if ("page".equals(named) || isNavigation(request)) {
            return PAGE;
        }
        return "command".equals(named) ? COMMAND : PROGRAM;
    }

    /** Browsers offer XHTML when they follow a link or send a form, but not when a script fetches something. */
    public static boolean isNavigation(HttpServletRequest request) {
        return String.valueOf(request.getHeader("Accept")).contains("application/xhtml+xml");
    }
}
