// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Sends a factory's name to the queue SENT with that factory, and answers "sent" or with the failure. */
@WebServlet("/*")
public class ConnectServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Override
    @SuppressWarnings("BanJNDI") // the test's own names
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String name = request.getPathInfo().substring(1);
        response.setContentType("text/plain");
        try (JMSContext context = InitialContext.<ConnectionFactory>doLookup("jms/" + name).createContext()) {
            context.createProducer().send(context.createQueue("SENT"), name);
            response.getWriter().print("sent");
        } catch (NamingException | RuntimeException e) {
            e.printStackTrace(response.getWriter());
        }
    }
}
