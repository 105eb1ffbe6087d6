// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security.oidc;

/** The identity provider does not answer, or does not accept the console. That says nothing about the user. */
public final class ProviderUnavailableException extends Exception {

    private static final long serialVersionUID = 1L;

    private final String issuer;

    ProviderUnavailableException(ProviderSettings settings, String why) {
        super(why);
        issuer = settings.issuer().toString();
    }

    ProviderUnavailableException(ProviderSettings settings, Exception cause) {
        this(settings, cause.toString());
        initCause(cause);
    }

    public String issuer() {
        return issuer;
    }
}
