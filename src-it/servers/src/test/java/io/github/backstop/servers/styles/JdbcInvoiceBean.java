// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.styles;

import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import javax.naming.NamingException;

/** The styles JDBC and CATCH for an application without a persistence unit, as only such a one gets batches. */
public class JdbcInvoiceBean implements MessageListener {

    @Resource
    private MessageDrivenContext context;

    @Override
    public void onMessage(Message message) {
        String body = "";
        try {
            body = message.getBody(String.class);
            new Invoice(body).insert();
        } catch (JMSException | NamingException | SQLException e) {
            if (!body.startsWith("CATCH.")) {
                throw new EJBException(e);
            }
            System.getLogger("invoices").log(System.Logger.Level.WARNING, "not stored: " + e);
            context.setRollbackOnly();
        }
    }
}
