// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages;

import io.github.backstop.console.pages.html.Templates;
import io.github.backstop.console.pages.html.View;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** The error page that web.xml names for unknown URLs. It needs no caller, because a missing asset has none. */
@WebServlet("/not-found")
public class NotFoundServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    /** @param root the console's absolute path, because the unknown URL may have any depth */
    public record Page(String root) { }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setStatus(HttpServletResponse.SC_NOT_FOUND);
        Templates.send(response, new View("notFound", new Page(request.getContextPath() + "/")));
    }
}
