// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.MessageListener;

/** Defines its own queue in the form that every server accepts: WildFly needs the class and IBM's property. */
@JMSDestinationDefinition(name = "java:app/jms/defined", interfaceName = "jakarta.jms.Queue",
        resourceAdapter = "backstop", className = "io.github.backstop.ra.BackstopQueue",
        properties = "baseQueueName=PROBE.DEFINED")
public class DefinedQueueBean extends EchoBean implements MessageListener {
}
