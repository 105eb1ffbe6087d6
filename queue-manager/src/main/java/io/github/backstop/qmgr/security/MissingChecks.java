// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.security;

import io.github.backstop.qmgr.queue.Attribute;
import io.github.backstop.qmgr.queue.Definition;
import io.github.backstop.qmgr.queue.ObjectCatalog;
import io.github.backstop.qmgr.queue.ObjectType;

/** Finds checks that the configuration asks for and this queue manager cannot make. They count as failed. */
record MissingChecks(ObjectCatalog catalog, Users users) {

    /** Returns why the partner is refused, or null. */
    String refusal(Partner partner) {
        if (partner.subject() != null && !catalog.settings().text(Attribute.SSLCRLNL).isBlank()) {
            return "SSLCRLNL is set, and revocation cannot be checked; ALTER QMGR SSLCRLNL(' ') accepts certificates";
        }
        Definition channel = catalog.of(ObjectType.CHANNEL).find(partner.channel());
        if (users.any() && channel != null && !channel.attributes().text(Attribute.SCYEXIT).isBlank()) {
            return "the channel has a security exit, which is not run; set SCYEXIT(' ') to do without";
        }
        return null;
    }
}
