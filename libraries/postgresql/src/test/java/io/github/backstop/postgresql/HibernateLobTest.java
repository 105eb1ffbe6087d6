// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.testing.database.DatabaseServer;
import io.github.backstop.testing.database.Transactions;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Records which driver lets Hibernate use large objects in a branch, as the guide's download step says. */
@Tag("adapter")
class HibernateLobTest extends BeanFixture {
    private static final String REFUSAL = "Large Objects may not be used in auto-commit mode.";
    private static final String FIXED = "If this driver works, remove the advice on @Lob from the guide and the README";

    @Entity(name = "letter")
    static class Letter {
        @Id
        int id;
        @Lob
        String body;
        @Lob
        byte[] scan;
    }

    @Entity(name = "note")
    static class Note {
        @Id
        int id;
        String body = "Dear customer";
        byte[] scan = {1, 2};
    }

    @Test
    void aLobWorksOnlyWithTheOlderDriver(@TempDir Path state) throws Exception {
        database.sql("create table letter (id int, body oid, scan oid)");
        Letter letter = new Letter();
        letter.body = "Dear customer";
        letter.scan = new byte[] {1, 2};

        try (OlderDriver driver = new OlderDriver("42.7.12");
                Transactions older = new Transactions(driver.dataSource(source.getUrl(), state))) {
            commit(older, session -> save(session, letter));
            commit(older, session ->
                    assertThat(session.find(Letter.class, 0)).usingRecursiveComparison().isEqualTo(letter));
        }

        commit(transactions, session ->
                assertThatThrownBy(() -> session.find(Letter.class, 0), FIXED).hasRootCauseMessage(REFUSAL));
        commit(transactions, session ->
                assertThatThrownBy(() -> save(session, letter), FIXED).hasRootCauseMessage(REFUSAL));
    }

    @Test
    void textAndByteaWorkWithTheGuidesDriver() throws Exception {
        database.sql("create table note (id int, body text, scan bytea)");

        commit(transactions, session -> save(session, new Note()));

        assertThat(database.sql("select body || ' ' || scan::text from note")).containsExactly("Dear customer \\x0102");
    }

    private static void save(Session session, Object entity) {
        session.persist(entity);
        session.flush();
    }

    private void commit(Transactions branches, Consumer<Session> work) throws Exception {
        try (SessionFactory factory = new Configuration().addAnnotatedClass(Letter.class).addAnnotatedClass(Note.class)
                .setProperty("hibernate.connection.url", source.getUrl())
                .setProperty("hibernate.connection.username", DatabaseServer.USER)
                .setProperty("hibernate.allow_update_outside_transaction", "true").buildSessionFactory();
                Session session = factory.withOptions().connection(branches.connection()).openSession()) {
            assertThat(branches.run(connection -> work.accept(session))).isEmpty();
        }
    }
}
