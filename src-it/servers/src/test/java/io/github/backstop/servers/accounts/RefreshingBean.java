// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.accounts;

import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Adds 1 to the account that the message names. In a batch, its refresh discards the previous message's update. */
public class RefreshingBean implements MessageListener {
    @PersistenceContext
    private EntityManager entities;

    @Override
    public void onMessage(Message message) {
        try {
            Account account = entities.find(Account.class, message.getBody(String.class));
            entities.refresh(account);
            account.add(1);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
