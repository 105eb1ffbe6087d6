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
    /** The end of the names of those accounts that get the manual's cure. */
    public static final String CURED = "CURED";

    @PersistenceContext
    private EntityManager entities;

    @Override
    public void onMessage(Message message) {
        try {
            String id = message.getBody(String.class);
            Account account = entities.find(Account.class, id);
            entities.refresh(account);
            account.add(1);
            if (id.endsWith(CURED)) {
                entities.flush();
                entities.clear();
            }
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }
}
