// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A database for each test class. Each test gets a data source that reaches it through a network of its own. */
abstract class DatabaseFixture {
    static Database database;

    @RegisterExtension
    final LoggedLines log = new LoggedLines();
    final BackstopXADataSource source = new BackstopXADataSource();
    Network network;

    @BeforeAll
    static void createDatabase(@TempDir Path home) throws Exception {
        database = new Database(home);
    }

    @AfterAll
    static void stopDatabase() throws Exception {
        database.stop("immediate");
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
