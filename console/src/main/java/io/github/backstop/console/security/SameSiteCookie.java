// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;

/**
 * Marks the session cookie SameSite=Strict. In web.xml, Payara would warn about the attribute at each deployment.
 * WildFly ignores it in both places and reads undertow-handlers.conf, a file that allows no comments.
 */
@WebListener
public class SameSiteCookie implements ServletContextListener {

    @Override
    public void contextInitialized(ServletContextEvent event) {
        event.getServletContext().getSessionCookieConfig().setAttribute("SameSite", "Strict");
    }
}
