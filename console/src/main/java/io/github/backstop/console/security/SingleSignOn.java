// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.console.security.oidc.Identity;
import io.github.backstop.console.security.oidc.IdentityProvider;
import io.github.backstop.console.security.oidc.LoginRefusedException;
import io.github.backstop.console.security.oidc.ProviderUnavailableException;
import io.github.backstop.console.security.oidc.SignOnAttempt;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.util.Optional;

/** A browser's way to the identity provider and back. A cookie carries its state, so any server can finish it. */
public final class SingleSignOn {

    public static final String START = "/login-start";
    public static final String CALLBACK = "/login-callback";

    /** Why nobody was logged in, for the login page. */
    public record Problem(int status, String text) { }

    private final IdentityProvider provider;
    private final ConsoleSession session;
    private final HttpServletRequest request;
    private final HttpServletResponse response;

    SingleSignOn(IdentityProvider provider, ConsoleSession session, HttpServletRequest request,
            HttpServletResponse response) {
        this.provider = provider;
        this.session = session;
        this.request = request;
        this.response = response;
    }

    /** Redirects the browser to the provider. */
    public Optional<Problem> start() {
        SignOnAttempt attempt = SignOnAttempt.random();
        try {
            URI authorization = provider.authorizationUri(attempt, callback());
            ConsoleCookie.SIGN_ON.write(request, response, attempt.cookie());
            ReturnAddress.redirect(response, authorization.toASCIIString());
            return Optional.empty();
        } catch (ProviderUnavailableException down) {
            return unavailable(down);
        } catch (LoginRefusedException refused) {
            return refused(refused);
        }
    }

    /** Logs in the user whom the provider has sent back. */
    public Optional<Problem> finish() {
        Optional<SignOnAttempt> attempt = ConsoleCookie.SIGN_ON.read(request, SignOnAttempt.PATTERN)
                .map(SignOnAttempt::parse).filter(begun -> begun.state().equals(request.getParameter("state")));
        if (attempt.isEmpty()) {
            return Optional.of(new Problem(HttpServletResponse.SC_BAD_REQUEST,
                    "This login is over, or was begun in another tab or browser. Try again."));
        }
        ConsoleCookie.SIGN_ON.delete(request, response);
        try {
            Identity identity = provider.signOn(attempt.get(), callback(), request.getQueryString());
            session.logIn(session.accounts().of(identity));
            if (identity.refreshToken().isEmpty()) {
                LoginMessage.NO_REFRESH_TOKEN.log(identity.user());
            }
            return Optional.empty();
        } catch (ProviderUnavailableException down) {
            return unavailable(down);
        } catch (LoginRefusedException refused) {
            return refused(refused);
        }
    }

    /** The provider accepts only addresses that are registered with it. */
    private URI callback() throws LoginRefusedException {
        try {
            return URI.create(Client.of(request).origin() + request.getContextPath() + CALLBACK);
        } catch (IllegalArgumentException malformed) {
            throw new LoginRefusedException("the request names no valid host", malformed);
        }
    }

    private Optional<Problem> refused(LoginRefusedException refused) {
        session.failed("single sign-on", refused.getMessage());
        return Optional.of(new Problem(HttpServletResponse.SC_UNAUTHORIZED,
                "Login failed. Your account may have no role here. The server log has the reason (BSTP0258W)."));
    }

    private static Optional<Problem> unavailable(ProviderUnavailableException down) {
        LoginMessage.PROVIDER_UNAVAILABLE.log(down.issuer(), down.getMessage());
        return Optional.of(new Problem(HttpServletResponse.SC_SERVICE_UNAVAILABLE,
                "The identity provider cannot be used at the moment. The server log has the reason (BSTP2701W)."));
    }
}
