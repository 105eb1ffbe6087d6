// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.server;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A server's pool for beans: one connection for each user in the thread's transaction, until that is over. */
@SuppressWarnings("serial") // never serialized
public final class EnlistingPool implements ConnectionManager, AutoCloseable {

    private record Use(TestTransaction transaction, ConnectionRequestInfo user) { }

    private final List<ManagedConnection> all = new ArrayList<>();
    private final Set<ManagedConnection> free = new HashSet<>();
    private final Map<Use, ManagedConnection> enlisted = new HashMap<>();

    @Override
    public synchronized Object allocateConnection(ManagedConnectionFactory factory, ConnectionRequestInfo request)
            throws ResourceException {
        Use use = new Use(TestTransaction.current().orElseThrow(), request);
        if (!enlisted.containsKey(use)) {
            ManagedConnection connection = factory.matchManagedConnections(free, null, request);
            if (connection == null) {
                connection = factory.createManagedConnection(null, request);
                all.add(connection);
            }
            free.remove(connection);
            enlisted.put(use, connection);
            use.transaction().whenOver(settled -> release(use));
            use.transaction().enlist(connection.getXAResource());
        }
        return enlisted.get(use).getConnection(null, request);
    }

    public synchronized ManagedConnection newest() {
        return all.get(all.size() - 1);
    }

    private synchronized void release(Use use) {
        ManagedConnection connection = enlisted.remove(use);
        try {
            connection.cleanup();
            free.add(connection);
        } catch (ResourceException broken) {
            // it is destroyed with the others
        }
    }

    @Override
    public synchronized void close() throws ResourceException {
        for (ManagedConnection connection : all) {
            connection.destroy();
        }
    }
}
