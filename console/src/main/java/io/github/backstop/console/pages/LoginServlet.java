// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages;

import io.github.backstop.console.log.ConsoleMessage;
import io.github.backstop.console.pages.html.Templates;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.ConsoleSession;
import io.github.backstop.console.security.LoginFilter;
import io.github.backstop.console.security.ReturnAddress;
import io.github.backstop.console.security.SameOrigin;
import io.github.backstop.console.security.SingleSignOn;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;

/** Login by a form or by the identity provider, and logout. */
@WebServlet({LoginServlet.LOGIN, LoginServlet.LOGOUT, SingleSignOn.START, SingleSignOn.CALLBACK})
public class LoginServlet extends HttpServlet {

    public static final String LOGIN = LoginFilter.LOGIN;
    public static final String LOGOUT = LoginFilter.LOGOUT;

    private static final long serialVersionUID = 1L;

    /**
     * The login form.
     *
     * @param user    of the attempt that has just failed; usually empty
     * @param problem why the last attempt failed; empty at first
     * @param cutOff  whether a login holds only on the server that takes it
     * @param exposed whether a password would travel in clear text, so that the form must not ask for one
     */
    public record Form(String token, String user, String problem, boolean password, boolean singleSignOn,
            boolean cutOff, boolean exposed) { }

    /** Offers the logout again, with this login's token. */
    public record StillLoggedIn(Visit visit) { }

    /** A page that goes on to another. */
    public record Forward(String address) { }

    @Override
    public void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        ConsoleSession session = ConsoleSession.of(request);
        Optional<SingleSignOn> signOn = session.singleSignOn();
        Optional<SingleSignOn.Problem> problem = Optional.empty();
        if (request.getServletPath().equals(LOGOUT)) {
            Templates.send(response, new View("logout", new StillLoggedIn(Visit.of(request))));
        } else if (signOn.isPresent() && request.getServletPath().equals(SingleSignOn.START)) {
            problem = signOn.get().start();
        } else if (signOn.isPresent() && request.getServletPath().equals(SingleSignOn.CALLBACK)) {
            problem = signOn.get().finish();
            if (problem.isEmpty()) {
                forward(request, response);
            }
        } else if (!session.hasCookie() && "cross-site".equals(request.getHeader("Sec-Fetch-Site"))) {
            forward(request, response); // a link in an alert; the browser may well be logged in
        } else {
            show(request, response, "");
        }
        if (problem.isPresent()) {
            response.setStatus(problem.get().status());
            show(request, response, problem.get().text());
        }
    }

    @Override
    public void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
        ConsoleSession session = ConsoleSession.of(request);
        if (request.getServletPath().equals(LOGOUT)) {
            ConsoleMessage.LOGOUT.log(Caller.of(request).at(request));
            session.logOut();
            ReturnAddress.redirect(response, request.getContextPath() + LOGIN);
            return;
        }
        // else another site could log a browser in as somebody whom it watches
        Optional<String> objection = SameOrigin.objection(request).map(why -> "The login was refused: " + why + ".");
        if (objection.isPresent() || !session.accepts(request.getParameter("token"))) {
            show(request, response, objection.orElse("The login form has expired. Try again."));
        } else if (session.logIn(text(request, "user"), text(request, "password"))) {
            ReturnAddress.redirect(response, ReturnAddress.take(request, response));
        } else {
            response.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
            show(request, response, "Login failed. Check the user name, the password and the user's groups. "
                    + "The server log has the reason (BSTP0258W).");
        }
    }

    private static String text(HttpServletRequest request, String name) {
        String value = request.getParameter(name);
        return value == null ? "" : value;
    }

    /** Not a redirect: browsers withhold a SameSite=Strict cookie from all redirects that another site began. */
    private static void forward(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String address = ReturnAddress.take(request, response);
        response.setHeader("Refresh", "0; url=" + address);
        Templates.send(response, new View("forward", new Forward(address)));
    }

    private static void show(HttpServletRequest request, HttpServletResponse response, String problem)
            throws IOException {
        ConsoleSession session = ConsoleSession.of(request);
        boolean exposed = session.exposesPasswords();
        String user = request.getMethod().equals("POST") ? text(request, "user") : "";
        Templates.send(response, new View("login", new Form(session.token(), user, problem,
                session.allowsPasswords() && !exposed, session.singleSignOn().isPresent(), session.loginsAreCutOff(),
                exposed)));
    }
}
