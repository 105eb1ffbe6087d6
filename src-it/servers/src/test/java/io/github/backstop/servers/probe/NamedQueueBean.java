// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.MessageListener;

/** Defines its own queue by destinationName alone, which WildFly does not pass to an adapter. */
@JMSDestinationDefinition(name = "java:app/jms/named", interfaceName = "jakarta.jms.Queue",
        resourceAdapter = "backstop", destinationName = "PROBE.DEFINED_BY_NAME")
public class NamedQueueBean extends EchoBean implements MessageListener {
}
