// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.security;

import io.github.backstop.common.ServerProperties;
import io.github.backstop.console.log.ConsoleMessage;
import io.github.backstop.console.security.oidc.ProviderUnavailableException;
import io.github.backstop.console.text.Audience;
import io.github.backstop.console.text.Wording;
import io.github.backstop.console.web.ApiAnswer;
import io.github.backstop.fleet.journal.Journal;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;

/**
 * The console's door: nobody passes without a login but to the login itself, to the health, and with their own token to
 * the metrics; and no change passes without the role of an operator, and the session's token or a bearer token.
 */
public class LoginFilter extends HttpFilter {

    public static final String LOGIN = "/login";
    public static final String LOGOUT = "/logout";
    private static final Set<String> LOGINS = Set.of(LOGIN, SingleSignOn.START, SingleSignOn.CALLBACK);
    private static final Set<String> HEALTH = Set.of("/health", "/health/ready");
    private static final Set<String> LIVENESS = Set.of("/health/live", "/health/started");
    private static final Set<String> PAGES = Set.of("", "/port", "/explain", "/dead-letters");
    private static final Wording REFUSED = new Wording("refused:", "refused:", "Nothing was done, because");
    private static final Wording NO_TOKEN = new Wording("the token of this session is missing (GET api/session returns "
            + "it; send its cookie, and the token as header " + ConsoleSession.HEADER + ")",
            "the console did not recognise the command's session; a proxy must pass on cookies and headers",
            "this page is from an earlier login. Reload the page, and try again.");
    private static final Wording NO_LOGIN = new Wording("log in first", "log in first",
            "You are not logged in. Go back, and reload the page to log in.");
    private static final long serialVersionUID = 1L;

    @Inject
    transient Journal journal;
    transient Logins logins;

    @Override
    public void init() {
        start(ServerProperties.ofThisServer());
    }

    /** Does not throw, because a filter that fails to start takes liveness with it, or Payara leaves it out. */
    void start(ServerProperties settings) {
        settings.unknownVariables().forEach(LoginMessage.UNKNOWN_VARIABLE::log);
        try {
            // After an EAR has failed to start, Payara injects nothing into its filters until the server restarts.
            Journal known = journal != null ? journal : CDI.current().select(Journal.class).get();
            logins = new Logins(settings.all(), known, InstantSource.system());
        } catch (RuntimeException invalid) {
            LoginMessage.CONSOLE_CLOSED.log(invalid.getMessage());
        }
    }

    @Override
    public void destroy() {
        if (logins != null) {
            logins.close();
        }
    }

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        String path = RequestPath.of(request);
        if (LIVENESS.contains(path)) {
            chain.doFilter(request, response);
            return;
        } else if (logins == null) {
            ApiAnswer.message(HttpServletResponse.SC_SERVICE_UNAVAILABLE, "a login setting is invalid; see "
                    + LoginMessage.CONSOLE_CLOSED.id() + " in the server log").send(request, response);
            return;
        }
        ConsoleSession session = logins.attach(request, response);
        if (path.startsWith("/assets/") || LOGINS.contains(path) || isProbeOrScrape(request)) {
            chain.doFilter(request, response);
            return;
        }
        Optional<Caller> caller;
        try {
            caller = session.identify();
        } catch (ProviderUnavailableException down) {
            ApiAnswer.message(HttpServletResponse.SC_SERVICE_UNAVAILABLE, "the identity provider cannot check the "
                    + "token at the moment; see BSTP2701W in the server log").send(request, response);
            return;
        }
        if (caller.isEmpty() && session.hasBasicAuthentication() && session.exposesPasswords()) {
            ApiAnswer.message(HttpServletResponse.SC_FORBIDDEN, ConsoleSession.CLEAR_TEXT).send(request, response);
            return;
        } else if (caller.isEmpty()) {
            turnAway(request, response, path);
            return;
        }
        caller.get().sends(request);
        Optional<Wording> refusal = refusal(request, caller.get(), path);
        if (refusal.isPresent() && isLogoutButton(request, path)) {
            ReturnAddress.redirect(response, request.getContextPath() + LOGOUT);
        } else if (refusal.isPresent()) {
            ApiAnswer.refuse(request, response, HttpServletResponse.SC_FORBIDDEN, refusal.get());
        } else {
            chain.doFilter(request, response);
        }
    }

    /** Returns whether the request asks for the health, or for the metrics with their token. */
    public static boolean isProbeOrScrape(HttpServletRequest request) {
        String path = RequestPath.of(request);
        return LIVENESS.contains(path) || HEALTH.contains(path)
                || (request.getMethod().equals("GET") && ScrapeToken.opens(request));
    }

    private static Optional<Wording> refusal(HttpServletRequest request, Caller caller, String path) {
        boolean reads = request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
        if (reads) {
            return Optional.empty();
        }
        String what = request.getMethod() + " " + path + (request.getPathInfo() == null ? "" : request.getPathInfo());
        boolean logout = path.equals(LOGOUT);
        boolean cancelsSearch = what.matches("POST /api/searches/[\\w-]+/cancel");
        if (caller.roles().operator().isEmpty() && !logout && !cancelsSearch) {
            ConsoleMessage.NOT_ALLOWED.log(caller.at(request), what, Caller.OPERATOR_ROLE, Caller.OPERATOR_ROLE);
            return Optional.of(Wording.of("the role %s is required, and %s does not have it", Caller.OPERATOR_ROLE,
                    caller.user()));
        }
        String token = logout ? request.getParameter("token") : request.getHeader(ConsoleSession.HEADER);
        ConsoleSession session = ConsoleSession.of(request);
        Optional<Wording> objection = session.hasBearerToken() || session.accepts(token)
                ? SameOrigin.objection(request).map(why -> Wording.of("%s", why)) : Optional.of(NO_TOKEN);
        objection.ifPresent(why -> ConsoleMessage.FOREIGN_REQUEST.log(caller.at(request), what, why.program()));
        return objection.map(why -> Wording.of("%s %s", REFUSED, why));
    }

    private static boolean isLogoutButton(HttpServletRequest request, String path) {
        return path.equals(LOGOUT) && Audience.isNavigation(request);
    }

    private static void turnAway(HttpServletRequest request, HttpServletResponse response, String path)
            throws IOException {
        boolean navigates = Audience.isNavigation(request) && !path.equals("/api") && !path.equals("/metrics");
        boolean bearer = ConsoleSession.of(request).hasBearerToken();
        if (isLogoutButton(request, path)) {
            ReturnAddress.redirect(response, request.getContextPath() + LOGIN); // another tab has logged out
            return;
        } else if (request.getMethod().equals("GET") && !bearer && (navigates || PAGES.contains(path))) {
            ReturnAddress.remember(request, response);
            ReturnAddress.redirect(response, request.getContextPath() + LOGIN);
            return;
        }
        // not "Basic": a browser would ask for a password in a window of its own, and send it ever after
        response.setHeader("WWW-Authenticate", bearer ? "Bearer error=\"invalid_token\""
                : "Backstop realm=\"log in at " + request.getContextPath() + LOGIN
                        + ", or send basic authentication\"");
        ApiAnswer.refuse(request, response, HttpServletResponse.SC_UNAUTHORIZED, NO_LOGIN);
    }
}
