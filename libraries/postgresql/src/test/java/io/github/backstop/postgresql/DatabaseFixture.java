// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import io.github.backstop.testing.database.DatabaseProduct;
import io.github.backstop.testing.database.DatabaseServer;
import io.github.backstop.testing.database.LoggedLines;
import io.github.backstop.testing.database.Network;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A database for each test class. Each test gets a data source that reaches it through a network of its own. */
abstract class DatabaseFixture {
    static DatabaseServer database;

    @RegisterExtension
    final LoggedLines log = new LoggedLines();
    final BackstopXADataSource source = new BackstopXADataSource();
    Network network;

    @BeforeAll
    static void createDatabase() throws Exception {
        database = DatabaseProduct.POSTGRESQL.create();
        database.sql("create user shop; create table booking (id text primary key deferrable initially deferred);"
                + "grant all on booking to shop");
    }

    @AfterAll
    static void stopDatabase() throws Exception {
        database.close();
    }

    @BeforeEach
    void connect() throws Exception {
        database.start();
        network = new Network(database.port());
        source.setUrl("jdbc:postgresql://127.0.0.1:" + network.port() + "/postgres?user=shop");
    }

    @AfterEach
    void disconnect() throws Exception {
        network.close();
    }
}
