// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.description.archive;

import io.github.backstop.description.application.JndiNames;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A message-driven bean and what its binding names.
 *
 * @param application    of the cell
 * @param module         file name of the EJB module
 * @param bean           ejb-name; blank: the descriptor does not have it
 * @param port           listener port; blank: it is bound to an activation specification
 * @param activationSpec JNDI name; blank: it is bound to a port
 * @param durable        whether its descriptor asks for a durable subscription
 * @param subscription   name of its subscription; blank: the descriptor does not have it
 * @param targets        servers ({@code node1/server1}) and clusters where it is installed; empty: not known
 * @param destination    JNDI name that overrides the activation specification's, or blank
 * @param alias          authentication alias that overrides the activation specification's, or blank
 * @param properties     activation properties of its descriptor and annotation, as the old server read them
 * @param declared       the same as they stand in the archive, where a new server finds them; secrets are masked
 */
public record BeanBinding(String application, String module, String bean, String port, String activationSpec,
                          boolean durable, String subscription, List<String> targets, Source source,
                          String destination, String alias, Map<String, String> properties,
                          Map<String, String> declared) {

    /** A bean whose properties are read as they stand. */
    public BeanBinding(String application, String module, String bean, String port, String activationSpec,
                       boolean durable, String subscription, List<String> targets, Source source,
                       String destination, String alias, Map<String, String> properties) {
        this(application, module, bean, port, activationSpec, durable, subscription, targets, source, destination,
                alias, properties, properties);
    }

    public BeanBinding boundTo(String specification, String newDestination, Map<String, String> newProperties) {
        return new BeanBinding(application, module, bean, "", specification, durable, subscription, targets, source,
                newDestination, alias, newProperties, declared);
    }

    /** @param references gives the resource that a name in the bean's environment is bound to */
    public BeanBinding withPlainNames(UnaryOperator<String> references) {
        return new BeanBinding(application, module, bean, port, activationSpec, durable, subscription, targets, source,
                JndiNames.plain(destination), alias, JndiNames.inActivation(properties, references), declared);
    }
}
