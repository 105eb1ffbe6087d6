// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Works while the thread's transaction completes, as a CDI observer or a JPA listener does. */
public record Callback(Runnable before, Runnable after) implements Synchronization {

    void register() throws NamingException {
        InitialContext.<TransactionSynchronizationRegistry>doLookup("java:comp/TransactionSynchronizationRegistry")
                .registerInterposedSynchronization(this);
    }

    @Override
    public void beforeCompletion() {
        before.run();
    }

    @Override
    public void afterCompletion(int status) {
        after.run();
    }
}
