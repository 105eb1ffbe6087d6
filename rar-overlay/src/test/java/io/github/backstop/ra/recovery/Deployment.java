// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.recovery;

import jakarta.jms.JMSException;
import java.sql.SQLException;
import java.util.List;
import javax.transaction.xa.XAResource;

/** Backstop as a server sees it. It is public because its implementation is in the {@link RewritingLoader}. */
public interface Deployment {
    /** A pooled connection. */
    record Link(XAResource xa, AutoCloseable connection) {
        void close() {
            try {
                connection.close();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        }
    }

    void start(List<String> queueManagers);

    void stop();

    Link queueManager(String name) throws JMSException;

    Link database(String name) throws SQLException;

    /** Returns the resources of the branches that this MXBean shows as pending. */
    List<String> pending(Object bean);
}
