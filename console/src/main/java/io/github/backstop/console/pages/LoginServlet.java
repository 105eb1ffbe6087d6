// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages;

import io.github.backstop.console.log.ConsoleMessage;
import io.github.backstop.console.pages.html.Templates;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.ConsoleSession;
import io.github.backstop.console.security.Login;
import io.github.backstop.console.security.LoginFilter;
import io.github.backstop.console.security.ReturnAddress;
import io.github.backstop.console.security.SameOrigin;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;

/** Login by a form, and logout. */
@WebServlet({LoginServlet.LOGIN, LoginServlet.LOGOUT})
public class LoginServlet extends HttpServlet {

    public static final String LOGIN = LoginFilter.LOGIN;
    public static final String LOGOUT = LoginFilter.LOGOUT;

    private static final long serialVersionUID = 1L;

    /** @param problem why the last attempt failed; empty at first */
    public record Form(String token, String problem) { }

    @Override
    public void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        show(request, response, "");
    }

    @Override
    public void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getServletPath().equals(LOGOUT)) {
            ConsoleMessage.LOGOUT.log(Caller.of(request).at(request));
            ConsoleSession.end(request);
            response.sendRedirect(request.getContextPath() + LOGIN);
            return;
        }
        // else another site could log a browser in as somebody whom it watches
        if (ConsoleSession.existing(request).filter(session -> session.accepts(request.getParameter("token")))
                .isEmpty() || SameOrigin.objection(request).isPresent()) {
            show(request, response, "The login form has expired. Try again.");
            return;
        }
        Optional<Caller> caller = Login.with(request, text(request, "user"), text(request, "password"));
        if (caller.isEmpty()) {
            response.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
            show(request, response, "Login failed. Check the user name, the password and the user's groups. "
                    + "The server log has the reason (BSTP0258W).");
            return;
        }
        ConsoleMessage.LOGIN.log(caller.get().at(request), caller.get().role());
        String destination = ReturnAddress.of(request);
        ConsoleSession.begin(request, caller.get());
        response.sendRedirect(destination);
    }

    private static String text(HttpServletRequest request, String name) {
        String value = request.getParameter(name);
        return value == null ? "" : value;
    }

    private static void show(HttpServletRequest request, HttpServletResponse response, String problem)
            throws IOException {
        Templates.send(response, new View("login", new Form(ConsoleSession.of(request).token(), problem)));
    }
}
