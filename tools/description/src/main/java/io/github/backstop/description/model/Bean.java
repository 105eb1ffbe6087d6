// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.Map;

/**
 * An enterprise bean.
 *
 * @param port               not set for a session bean, and for a bean that names its port itself
 * @param activation         activation properties, which override those of its port and its archive
 * @param references         the JNDI name that each reference is bound to
 * @param environment        the value of each {@code env-entry}
 * @param transactionTimeout its own, in seconds
 */
public record Bean(String name, String port, Map<String, String> activation, Map<String, String> references,
                   Map<String, String> environment, String transactionTimeout) {
    public Bean {
        activation = Ordered.copy(activation);
        references = Ordered.copy(references);
        environment = Ordered.copy(environment);
    }
}
