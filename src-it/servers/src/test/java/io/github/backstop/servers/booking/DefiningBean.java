// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.sql.DataSourceDefinition;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Books a message's text through the data source that the text names. It defines some of them itself. */
@DataSourceDefinition(name = "java:global/own", className = DefiningBean.WRAPPER, url = "${ENV=DB_URL}",
        user = "ledger", password = "db-secret", serverName = "", properties = {"uniqueName=own", DefiningBean.DRIVER})
@DataSourceDefinition(name = "java:app/twin", className = DefiningBean.WRAPPER, url = "${ENV=DB_URL}",
        user = "ledger", password = "db-secret", serverName = "", properties = {"uniqueName=twin", DefiningBean.DRIVER})
@DataSourceDefinition(name = "java:comp/unwrapped", className = "com.mysql.cj.jdbc.MysqlXADataSource",
        url = "${ENV=DB_URL}", serverName = "")
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "LP.ORDERS"),
    @ActivationConfigProperty(propertyName = "queueName", propertyValue = "ORDERS"),
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop")})
public class DefiningBean implements MessageListener {
    static final String WRAPPER = "io.github.backstop.jdbc.CompletingXADataSource";
    static final String DRIVER = "xaDataSourceClass=com.mysql.cj.jdbc.MysqlXADataSource";

    @Override
    public void onMessage(Message message) {
        try (Connection connection = InitialContext.<DataSource>doLookup(message.getBody(String.class)).getConnection();
                PreparedStatement insert = connection.prepareStatement("insert into booking values (?)")) {
            insert.setString(1, message.getBody(String.class));
            insert.executeUpdate();
        } catch (JMSException | NamingException | SQLException e) {
            throw new EJBException(e);
        }
    }
}
