// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.oidc;

/** A password, token or account is not accepted. The message is for the log, and holds no secret. */
public final class LoginRefusedException extends Exception {

    private static final long serialVersionUID = 1L;

    public LoginRefusedException(String why) {
        super(why);
    }

    public LoginRefusedException(String why, Exception cause) {
        super(why, cause);
    }
}
