// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.probe;

import jakarta.annotation.Resource;
import jakarta.jms.Destination;
import jakarta.jms.MessageListener;

/** Deploys on Payara, which then cannot create an instance of it. */
public class UnresolvedBean extends EchoBean implements MessageListener {

    @Resource(name = "jms/missing")
    Destination missing;
}
