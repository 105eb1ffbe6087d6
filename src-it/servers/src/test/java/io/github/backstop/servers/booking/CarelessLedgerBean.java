// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.booking;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.RollbackException;
import jakarta.transaction.UserTransaction;

/** Only logs a commit that fails. */
@TransactionManagement(TransactionManagementType.BEAN)
@MessageDriven(activationConfig = {
    @ActivationConfigProperty(propertyName = "resourceAdapter", propertyValue = "backstop"),
    @ActivationConfigProperty(propertyName = "listenerPort", propertyValue = "CARELESS"),
    @ActivationConfigProperty(propertyName = "queueName", propertyValue = "CARELESS")})
public class CarelessLedgerBean implements MessageListener {
    @Resource
    private UserTransaction transaction;

    @Override
    public void onMessage(Message message) {
        try {
            transaction.begin();
            Ledger.process(message);
            transaction.commit();
        } catch (RollbackException e) {
            System.err.println("the commit has failed: " + e);
        } catch (Exception e) {
            throw new EJBException(e);
        }
    }
}
