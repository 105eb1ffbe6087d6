// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** The class of the {@link InjectingBeans}. */
public class InjectingBean implements MessageListener {
    @Resource(lookup = "jms/activemq")
    ConnectionFactory factory;

    @Override
    public void onMessage(Message message) {
        throw new IllegalStateException("nobody sends to this bean");
    }
}
