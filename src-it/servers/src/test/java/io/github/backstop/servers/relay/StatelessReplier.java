// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.relay;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.jms.ConnectionFactory;

/** The server hands its instances from thread to thread. */
@Stateless
@Resource(name = Relay.UNSHAREABLE_FACTORY, lookup = "jms/xa", type = ConnectionFactory.class, shareable = false)
public class StatelessReplier extends Replier { }
