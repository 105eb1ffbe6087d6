// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.styles;

import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDrivenContext;
import jakarta.inject.Inject;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Stores a row in the style that the message's first word names. */
public class InvoiceBean implements MessageListener {

    /** The ways in which applications write to their database. */
    public enum Style {
        JDBC, JPA, JPA_FLUSH, JPA_QUERY, NESTED_EJB, EJB_NEW, CDI_NEW, BEAN_MANAGED, CATCH, CATCH_EJB, CATCH_CDI,
        BACKSTOPPED
    }

    @PersistenceContext
    private EntityManager entities;
    @Resource
    private MessageDrivenContext context;
    @EJB
    private InvoiceEjb ejb;
    @Inject
    private InvoiceService service;

    @Override
    public void onMessage(Message message) {
        try {
            String body = message.getBody(String.class);
            store(Style.valueOf(body.substring(0, body.indexOf('.'))), new Invoice(body));
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new EJBException(e);
        }
    }

    private void store(Style style, Invoice invoice) throws Exception {
        switch (style) {
            case JDBC, BACKSTOPPED -> invoice.insert();
            case JPA -> entities.persist(invoice);
            case JPA_FLUSH -> {
                entities.persist(invoice);
                entities.flush();
            }
            case JPA_QUERY -> {
                entities.createQuery("select count(i) from Invoice i").getSingleResult();
                entities.persist(invoice);
            }
            case NESTED_EJB -> ejb.store(invoice);
            case EJB_NEW -> ejb.storeSeparately(invoice);
            case CDI_NEW -> service.storeSeparately(invoice);
            case BEAN_MANAGED -> {
                context.getUserTransaction().begin();
                entities.persist(invoice);
                context.getUserTransaction().commit();
            }
            case CATCH -> storeOrRollBack(Style.JDBC, invoice);
            case CATCH_EJB -> storeOrRollBack(Style.NESTED_EJB, invoice);
            case CATCH_CDI -> storeOrRollBack(Style.CDI_NEW, invoice);
        }
    }

    private void storeOrRollBack(Style style, Invoice invoice) {
        try {
            store(style, invoice);
        } catch (Exception e) {
            System.getLogger("invoices").log(System.Logger.Level.WARNING, "not stored: " + e);
            context.setRollbackOnly();
        }
    }
}
