// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.model;

import java.util.Map;

/**
 * An EJB or web module.
 *
 * @param references  the JNDI name of each reference that belongs to a web module, and not to one of its beans
 * @param environment the value of each such {@code env-entry}
 */
public record ApplicationModule(String path, Map<String, Bean> beans, Map<String, String> references,
                                Map<String, String> environment) {
    public ApplicationModule {
        beans = Ordered.copy(beans);
        references = Ordered.copy(references);
        environment = Ordered.copy(environment);
    }
}
