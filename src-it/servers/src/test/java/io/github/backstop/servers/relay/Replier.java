// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.relay;

import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;

/** A session bean that sends for its callers. */
public abstract class Replier {
    private final KeptSessions sessions = new KeptSessions();

    public void replyInTransaction(Relay relay, String text) {
        sessions.reply(relay, text);
    }

    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void replyOutside(Relay relay, String text) {
        sessions.reply(relay, text);
    }
}
