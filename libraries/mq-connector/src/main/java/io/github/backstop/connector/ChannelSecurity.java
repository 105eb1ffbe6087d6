// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.connector;

import java.util.regex.Pattern;

/**
 * The TLS settings of a channel that a connection may use.
 *
 * @param name for a message, with the table if it is an entry of one
 */
record ChannelSecurity(String name, String cipher, String peerName) {
    /** A pattern such as {@code CN=*} is no better than none. */
    private static final Pattern WILDCARDS = Pattern.compile("\\w++\\s*+=|[\\s*,;\"]");

    /** Returns those of the properties, which have none beside a channel table. */
    static ChannelSecurity of(ConnectionConfig config) {
        return new ChannelSecurity("the connection", config.get(SecurityProperties.CIPHER_SUITE),
                config.get(SecurityProperties.PEER_NAME));
    }

    boolean encrypts() {
        return !cipher.isEmpty();
    }

    String describeMissingName() {
        return name + " has no peer name"
                + (peerName.isBlank() ? "" : " (" + peerName + " has only wildcards, which do not count)");
    }

    /** Whether only the trust store tells the queue manager from a stranger. */
    boolean acceptsAnyName() {
        return encrypts() && WILDCARDS.matcher(peerName).replaceAll("").isEmpty();
    }
}
