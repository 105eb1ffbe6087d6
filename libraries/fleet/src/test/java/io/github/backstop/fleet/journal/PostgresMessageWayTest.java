// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Needs PostgreSQL's programs. */
@Tag("external")
@Tag("console")
class PostgresMessageWayTest extends MessageWayContract {

    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();

    @Override
    Store store() {
        return new PostgresStore("jdbc/journal", name -> POSTGRES.dataSource());
    }

    @Test
    void aMessageThatFailedOnAnotherServerGetsItsCommitAlsoIfThatServerWritesLater() {
        console.set("dataSource", "jdbc/journal").restart();
        console.ports.event(PORT, "BSTP0001I", "started");
        try (TestConsole other = new TestConsole("two", store(), directory.resolve("two"))) {
            other.ports.failed(TestConsole.key("ID:retried", "10", "a"), 1, "no");
            other.ports.failed(TestConsole.key("ID:resent", "20", "b"), 1, "no");
            commit(PORT, "ID:retried", "10", "a", 2);
            assertThat(committed()).isEmpty();

            other.deploy().written();
            await().untilAsserted(() -> assertThat(committed()).containsExactly("ID:retried"));
            console.advance(Duration.ofSeconds(1));
            console.written();
            commit(PORT, "ID:resent", "20", "b", 1);

            assertThat(committed()).containsExactly("ID:resent", "ID:retried");
        }
    }

    @Test
    void aCopyGetsItsCommitAlsoIfTheServerThatMadeItWritesLater() {
        console.set("dataSource", "jdbc/journal").restart();
        console.ports.failed(new MessageKey("ID:failed", ""), 1, "no");
        try (TestConsole other = new TestConsole("two", store(), directory.resolve("two"))) {
            other.ports.copied(PORT, "ID:failed", "ID:resent");
            console.ports.committedCopy(PORT, "ID:resent");
            assertThat(committed()).isEmpty();

            other.deploy().written();

            await().untilAsserted(() -> assertThat(committed()).containsExactly("ID:resent"));
        }
    }
}
