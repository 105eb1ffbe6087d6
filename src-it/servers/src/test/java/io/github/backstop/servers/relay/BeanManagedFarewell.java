// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.relay;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.EJBException;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.transaction.UserTransaction;

/** Has transactions of its own, or none. */
@Singleton
@Startup
@TransactionManagement(TransactionManagementType.BEAN)
public class BeanManagedFarewell extends Farewell {
    @Resource
    private UserTransaction transaction;

    @PreDestroy
    void leave() {
        outliveTheAdapter();
        try {
            send("no transaction");
            transaction.begin();
            send("rolled back");
            transaction.rollback();
            transaction.begin();
            send("committed");
            transaction.commit();
        } catch (Exception e) {
            throw new EJBException(e);
        }
    }
}
