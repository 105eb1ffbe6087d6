// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.SessionCookieConfig;
import jakarta.servlet.annotation.WebListener;

/**
 * Marks the session cookie SameSite=Strict. In web.xml, Payara would warn about the attribute at each deployment.
 * WildFly ignores it in both places and reads undertow-handlers.conf, a file that allows no comments.
 * Servlet 4, in the javax edition, has no cookie attributes: Liberty's set-up file marks the cookie there.
 */
@WebListener
public class SameSiteCookie implements ServletContextListener {

    private static final int FIRST_WITH_ATTRIBUTES = 6;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        ServletContext context = event.getServletContext();
        if (context.getMajorVersion() < FIRST_WITH_ATTRIBUTES) {
            return;
        }
        try {
            SessionCookieConfig.class.getMethod("setAttribute", String.class, String.class)
                    .invoke(context.getSessionCookieConfig(), "SameSite", "Strict");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot set SameSite on the session cookie", e);
        }
    }
}
