// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import javax.naming.InitialContext;

/** Books the query's text and sends it in one transaction, with a login that only the application has. */
@WebServlet("/book")
public class OwnLoginServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource
    private transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String text = request.getQueryString();
        try {
            transaction.begin();
            Ledger.book(InitialContext.doLookup("jdbc/shop"), text);
            ConnectionFactory factory = InitialContext.doLookup("jms/shipping");
            try (JMSContext context = factory.createContext("clerk", "sesame")) {
                context.createProducer().send(context.createQueue("SENT"), text);
            }
            transaction.commit();
            response.getWriter().print("committed");
        } catch (Exception e) {
            response.getWriter().print(e);
        }
    }
}
