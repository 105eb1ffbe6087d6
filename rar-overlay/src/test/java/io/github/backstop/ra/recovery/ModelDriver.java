// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import jakarta.jms.XASession;
import java.io.PrintWriter;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.logging.Logger;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;

/** Connects to a {@link Resource}, in place of a JDBC driver and of IBM's client. */
public final class ModelDriver implements XADataSource {
    private String databaseName;

    public void setDatabaseName(String name) {
        databaseName = name;
    }

    static <T> T connect(String name, Class<T> type) throws XAException {
        Resource.Connection connection = VirtualJvm.current().run.resource(name).connect();
        return type.cast(Proxy.newProxyInstance(ModelDriver.class.getClassLoader(),
                new Class<?>[] {type, XASession.class}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "createXASession" -> proxy;
                    case "getXAResource" -> connection;
                    case "addConnectionEventListener" -> null;
                    case "close" -> {
                        connection.close();
                        yield null;
                    }
                    default -> throw new AssertionError("the model lacks " + method);
                }));
    }

    @Override
    public XAConnection getXAConnection() throws SQLException {
        try {
            return connect(databaseName, XAConnection.class);
        } catch (XAException down) {
            throw new SQLException("connection refused", "08001");
        }
    }

    @Override
    public XAConnection getXAConnection(String user, String password) throws SQLException {
        return getXAConnection();
    }

    @Override
    public PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(PrintWriter writer) { }

    @Override
    public int getLoginTimeout() {
        return 0;
    }

    @Override
    public void setLoginTimeout(int seconds) { }

    @Override
    public Logger getParentLogger() {
        return Logger.getGlobal();
    }
}
