// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.styles;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;

/** Payara does not resume the caller's transaction if the commit of this one fails. */
@ApplicationScoped
public class InvoiceService {

    @PersistenceContext
    private EntityManager entities;

    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void storeSeparately(Invoice invoice) {
        entities.persist(invoice);
    }
}
