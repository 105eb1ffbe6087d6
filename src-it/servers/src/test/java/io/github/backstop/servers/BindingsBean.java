// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;

/** The descriptor of {@link BindingsEar} declares several beans of this class. */
public class BindingsBean implements MessageListener {
    @EJB
    private BindingsService service;

    @Override
    public void onMessage(Message message) {
        try {
            service.process(message);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
