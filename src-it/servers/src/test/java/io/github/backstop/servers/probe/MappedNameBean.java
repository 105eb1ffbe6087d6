// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import jakarta.ejb.MessageDriven;
import jakarta.jms.MessageListener;

/** Names its queue by mappedName alone, as beans written for GlassFish do. */
@MessageDriven(name = "MAPPED_NAME", mappedName = "jms/MAPPED_NAME")
public class MappedNameBean extends EchoBean implements MessageListener {
}
