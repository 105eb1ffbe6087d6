// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers.duplicates;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.sql.Connection;

/** The style JPA, which needs an application with a persistence unit. */
public class JpaIdempotentBean extends IdempotentBean {

    @PersistenceContext
    private EntityManager entities;

    @Override
    void begin(Style style, Connection connection, String body) {
        entities.find(Receipt.class, body);
    }

    @Override
    void insertRow(Connection connection, String body) {
        entities.persist(new Receipt(body));
    }
}
