// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.styles;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** A session bean that the message-driven beans call. */
@Stateless
public class InvoiceEjb {

    @PersistenceContext
    private EntityManager entities;

    public void store(Invoice invoice) {
        entities.persist(invoice);
        entities.flush();
    }

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void storeSeparately(Invoice invoice) {
        entities.persist(invoice);
    }
}
