// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.command.doctor;

import io.github.backstop.connector.authority.Feature;
import io.github.backstop.connector.authority.Grantee;
import io.github.backstop.connector.authority.Resource;

/** Writes the MQSC of a fix. Names are quoted, because MQSC folds unquoted names to upper case. */
record Mqsc(Grantee grantee, String channel) {

    static String quote(String name) {
        return Grantee.quote(name);
    }

    static String define(String queue, int maxLength) {
        return "DEFINE QLOCAL(" + quote(queue) + ")" + (maxLength > 0 ? " MAXMSGL(" + maxLength + ")" : "");
    }

    String grantConnect() {
        return grantee.grant(Resource.QUEUE_MANAGER, "", Feature.DELIVERY.on(Resource.QUEUE_MANAGER));
    }

    String onChannel(String verb, String attributes) {
        return (verb + " CHANNEL(" + quote(channel) + ") " + attributes).strip();
    }
}
