// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.Map;

/**
 * What the application server gets besides its resources.
 *
 * @param edition            {@code jakarta} or {@code javax}
 * @param transactionTimeout in seconds, where 0 means none; if it is not set, the server keeps its own
 * @param properties         system properties
 * @param jndiStrings        strings to bind, by JNDI name
 */
public record Server(String edition, String transactionTimeout, Map<String, String> properties,
                     Map<String, String> jndiStrings) {
    public static final String DEFAULT_EDITION = "jakarta";

    public Server {
        edition = edition.isEmpty() ? DEFAULT_EDITION : edition;
        properties = Ordered.copy(properties);
        jndiStrings = Ordered.copy(jndiStrings);
    }
}
