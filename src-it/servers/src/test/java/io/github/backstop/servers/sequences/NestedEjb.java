// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.annotation.PreDestroy;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import java.io.IOException;

/** Takes a step in a container's transaction, or in none. */
@Stateless
public class NestedEjb {

    private final Senders senders = new Senders(Sender::ofSession);

    public void required(Attempt attempt, Step step) throws IOException, Ending.Refused {
        take(attempt, step);
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void requiresNew(Attempt attempt, Step step) throws IOException, Ending.Refused {
        take(attempt, step);
    }

    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void notSupported(Attempt attempt, Step step) throws IOException, Ending.Refused {
        take(attempt, step);
    }

    private void take(Attempt attempt, Step step) throws IOException, Ending.Refused {
        try {
            attempt.take(step, senders);
        } catch (IllegalArgumentException discards) {
            senders.abandon();
            throw discards;
        }
    }

    @PreDestroy
    void close() {
        senders.close();
    }
}
