// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.port.text.SafeText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** What single sign-on, roles by port and shared logins log. */
enum LoginMessage {

    ACCESS_ENDED("BSTP2700W", "audit: %s: the login has ended: %s"),
    PROVIDER_UNAVAILABLE("BSTP2701W", "console: cannot use the identity provider %s: %s"),
    ROLES_FILE_BROKEN("BSTP2702W", "console: the roles file %s gives nobody a role until it is fixed: %s"),
    NO_REFRESH_TOKEN("BSTP2703W", "console: the identity provider gave %s no refresh token, so the login ends at its "
            + "first check; allow refresh tokens, or add offline_access to backstop.login.oidc.scopes"),
    NOT_RECHECKED("BSTP2705I", "console: the server's realm cannot look %s up by name, so removing that user will not "
            + "end this login, which lasts up to %d s; backstop.login.passwordLoginSeconds shortens that"),
    REALM_UNAVAILABLE("BSTP2706W", "console: cannot check for removed users in %s: %s");

    private static final Logger LOGGER = System.getLogger("io.github.backstop.console");

    private final String id;
    private final String text;

    LoginMessage(String id, String text) {
        this.id = id;
        this.text = text;
    }

    void log(Object... values) {
        LOGGER.log(id.endsWith("I") ? Level.INFO : Level.WARNING,
                () -> id + " " + SafeText.line(String.format(text, values)));
    }
}
