// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.console.log.ConsoleMessage;
import io.github.backstop.console.security.LoginSettings.Method;
import io.github.backstop.console.security.oidc.LoginRefusedException;
import io.github.backstop.console.security.oidc.ProviderUnavailableException;
import io.github.backstop.formats.internal.TextCut;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** One request's view of its browser or program: who it is, and the token that its changes must carry. */
public final class ConsoleSession {

    /** Carries the token. */
    public static final String HEADER = "X-Backstop-Token";
    /** Why {@link #exposesPasswords} refuses a login, with the cures. */
    public static final String CLEAR_TEXT = "A password from another host needs TLS. Use HTTPS, or a tunnel to "
            + "localhost. Behind a proxy that ends TLS, list it in " + LoginSettings.PREFIX + "trustedProxies and let "
            + "it send X-Forwarded-Proto. To allow clear text, set " + LoginSettings.PREFIX + "allowClearText=true.";
    private static final String ATTRIBUTE = ConsoleSession.class.getName();
    /** Anybody can send a name, of any length. */
    private static final int LONGEST_LOGGED_NAME = 200;

    private final Accounts accounts;
    private final Sessions sessions;
    private final HttpServletRequest request;
    private final HttpServletResponse response;
    /** Null until the client has a cookie. */
    private SessionKey key;
    /** Null unless basic authentication has identified the caller. */
    private Account basic;

    private ConsoleSession(Accounts accounts, Sessions sessions, HttpServletRequest request,
            HttpServletResponse response) {
        this.accounts = accounts;
        this.sessions = sessions;
        this.request = request;
        this.response = response;
        key = ConsoleCookie.SESSION.read(request, SessionKey.PATTERN).map(SessionKey::parse).orElse(null);
    }

    static ConsoleSession attach(Accounts accounts, Sessions sessions, HttpServletRequest request,
            HttpServletResponse response) {
        ConsoleSession session = new ConsoleSession(accounts, sessions, request, response);
        request.setAttribute(ATTRIBUTE, session);
        return session;
    }

    /** Of a request that has passed the {@link LoginFilter}. */
    public static ConsoleSession of(HttpServletRequest request) {
        return (ConsoleSession) request.getAttribute(ATTRIBUTE);
    }

    /** Empty unless a bearer token, the cookie, the container or basic authentication names a user with a role. */
    public Optional<Caller> caller() {
        try {
            return identify();
        } catch (ProviderUnavailableException down) {
            return Optional.empty();
        }
    }

    /** The same, but tells an invalid bearer token from one that cannot be checked now. */
    Optional<Caller> identify() throws ProviderUnavailableException {
        try {
            if (hasBearerToken()) {
                return Optional.of(accounts.of(accounts.provider().orElseThrow()
                        .bearer(authorization("Bearer ").orElseThrow())).caller());
            }
        } catch (LoginRefusedException refused) {
            return failed("a bearer token", refused.getMessage());
        } catch (ProviderUnavailableException down) {
            LoginMessage.PROVIDER_UNAVAILABLE.log(down.issuer(), down.getMessage());
            throw down;
        }
        return Optional.ofNullable(key).flatMap(known -> sessions.find(known, accounts::again))
                .map(Account::caller).or(this::byContainer).or(this::byBasicAuthentication);
    }

    /** No browser adds such a token by itself, so the request needs no other. */
    boolean hasBearerToken() {
        return accounts.provider().isPresent() && authorization("Bearer ").isPresent();
    }

    public boolean hasCookie() {
        return key != null;
    }

    /** Returns the token, and sends a cookie for it if the client has none. */
    public String token() {
        if (key == null) {
            use(SessionKey.random());
        }
        return key.token();
    }

    /** The same. A program that sent its password needs only the cookie from now on. */
    public String tokenOfLogin() {
        if (basic != null) {
            use(sessions.begin(accounts.registered(basic)));
            basic = null;
        }
        return token();
    }

    public boolean accepts(String token) {
        return key != null && key.accepts(token);
    }

    public boolean allowsPasswords() {
        return accounts.allows(Method.PASSWORD);
    }

    /** Returns whether a password of this client would cross the network in clear text, which is refused. */
    public boolean exposesPasswords() {
        Client client = Client.of(request);
        return allowsPasswords() && !client.secure() && !client.local() && !accounts.settings().clearText();
    }

    boolean hasBasicAuthentication() {
        return authorization("Basic ").isPresent();
    }

    /** Returns whether servers that share their logins cannot learn of a new one at the moment. */
    public boolean loginsAreCutOff() {
        return sessions.areCutOff();
    }

    public Optional<SingleSignOn> singleSignOn() {
        return accounts.provider().map(provider -> new SingleSignOn(provider, this, request, response));
    }

    /** Returns false, and logs why, if the server does not accept the password or the user has no role. */
    public boolean logIn(String user, String password) {
        Optional<Account> account = byPassword(user, password);
        account.ifPresent(this::logIn);
        return account.isPresent();
    }

    void logIn(Account account) {
        ConsoleMessage.LOGIN.log(account.caller().at(request), account.caller().roles().description());
        endStoredLogin();
        use(sessions.begin(accounts.registered(account)));
    }

    public void logOut() throws ServletException {
        endStoredLogin();
        use(SessionKey.random());
        if (accounts.allows(Method.CONTAINER) && request.getUserPrincipal() != null) {
            request.logout();
        }
    }

    Accounts accounts() {
        return accounts;
    }

    <T> Optional<T> failed(String who, String why) {
        ConsoleMessage.LOGIN_FAILED.log(TextCut.after(who, LONGEST_LOGGED_NAME), Client.of(request).address(), why);
        return Optional.empty();
    }

    private void endStoredLogin() {
        if (key != null) {
            sessions.end(key);
        }
    }

    private void use(SessionKey next) {
        key = next;
        ConsoleCookie.SESSION.write(request, response, next.cookie());
    }

    private Optional<Caller> byContainer() {
        try {
            return accounts.allows(Method.CONTAINER) && request.getUserPrincipal() != null
                    ? Optional.of(accounts.ofContainer(request)) : Optional.empty();
        } catch (LoginRefusedException refused) {
            return failed(request.getRemoteUser(), refused.getMessage());
        }
    }

    private Optional<Caller> byBasicAuthentication() {
        String pair;
        try {
            pair = new String(Base64.getDecoder().decode(authorization("Basic ").orElse("")), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
        int colon = pair.indexOf(':');
        basic = colon < 1 ? null : byPassword(pair.substring(0, colon), pair.substring(colon + 1)).orElse(null);
        return Optional.ofNullable(basic).map(Account::caller);
    }

    private Optional<Account> byPassword(String user, String password) {
        if (exposesPasswords()) {
            return failed(user, CLEAR_TEXT);
        }
        try {
            return Optional.of(accounts.byPassword(request, user, password));
        } catch (LoginRefusedException refused) {
            return failed(user, refused.getMessage());
        }
    }

    private Optional<String> authorization(String scheme) {
        return Optional.ofNullable(request.getHeader("Authorization"))
                .filter(header -> header.regionMatches(true, 0, scheme, 0, scheme.length()))
                .map(header -> header.substring(scheme.length()).strip());
    }
}
