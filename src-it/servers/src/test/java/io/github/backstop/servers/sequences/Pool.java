// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.jms.ConnectionFactory;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The connection factories that a bean can use. */
public enum Pool {
    /** That of the production set-up. */
    XA("jms/backstop"),
    /** With {@code shareDeliverySession=false} and {@code applicationSessions=WEBSPHERE}. */
    UNSHARED("jms/unshared"),
    /** With {@code LocalTransaction}. */
    LOCAL("jms/local");

    private static final Map<Pool, ConnectionFactory> KEPT = new ConcurrentHashMap<>();

    private final String jndiName;

    Pool(String jndiName) {
        this.jndiName = jndiName;
    }

    ConnectionFactory lookUp() throws NamingException {
        return InitialContext.doLookup(jndiName);
    }

    /** Only a new factory tries a connection before its first session, which changes what the pool sees. */
    ConnectionFactory kept() throws NamingException {
        if (!KEPT.containsKey(this)) {
            KEPT.putIfAbsent(this, lookUp());
        }
        return KEPT.get(this);
    }
}
