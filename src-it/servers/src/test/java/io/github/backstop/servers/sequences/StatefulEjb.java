// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.sequences;

import jakarta.ejb.CreateException;
import jakarta.ejb.EJBException;
import jakarta.ejb.EJBLocalHome;
import jakarta.ejb.EJBLocalObject;
import jakarta.ejb.Init;
import jakarta.ejb.LocalHome;
import jakarta.ejb.RemoveException;
import jakarta.ejb.Stateful;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.JMSException;
import javax.naming.NamingException;

/** A bean of EJB 2 that never closes its session. */
@Stateful(passivationCapable = false)
@LocalHome(StatefulEjb.Home.class)
public class StatefulEjb {

    private Sender sender;

    /** Creates the bean. */
    public interface Home extends EJBLocalHome {
        View create(Pool pool) throws CreateException;
    }

    /** What its caller sees. */
    public interface View extends EJBLocalObject {
        void open() throws JMSException, NamingException;
    }

    static void openAndRemove(Home home, Pool pool) throws JMSException, NamingException {
        try {
            View bean = home.create(pool);
            bean.open();
            bean.remove();
        } catch (CreateException | RemoveException e) {
            throw new EJBException(e);
        }
    }

    @Init
    public void create(Pool pool) {
        sender = Sender.ofSession(pool);
    }

    @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
    public void open() throws JMSException, NamingException {
        sender.open();
    }
}
