// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.failure.Fingerprint;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;

/** One server's journal, with its own JMX and a clock that the test moves. */
final class TestConsole implements AutoCloseable {

    static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    final FaultyStore store;
    final Properties properties = new Properties();
    MBeanServer jmx;
    JournalEntries ports;
    Journal journal;

    private volatile Instant now = START;
    private final Clock clock = ((InstantSource) () -> now).withZone(ZoneOffset.UTC);

    TestConsole(String name, Store real, Path directory) {
        store = new FaultyStore(real);
        set("serverName", name).set("directory", directory.toString()).boot();
    }

    static MessageKey key(int number) {
        return key("ID:" + number, "2026010100000000", "body " + number);
    }

    static MessageKey key(String id, String putTime, String body) {
        return new MessageKey(id, Fingerprint.of(Map.of("putTime", putTime, "text", body)).text());
    }

    TestConsole set(String name, String value) {
        properties.setProperty(JournalSettings.PREFIX + name, value);
        return this;
    }

    private void boot() {
        jmx = MBeanServerFactory.newMBeanServer();
        ports = new JournalEntries(jmx, clock);
    }

    /** Deploys the console, and waits for its first attempt to write. */
    TestConsole deploy() {
        journal = new Journal(JournalSettings.of(properties), store, jmx, clock);
        await().until(() -> journal.flush() || !journal.status().available());
        return this;
    }

    void restart() {
        close();
        boot();
        deploy();
    }

    void advance(Duration time) {
        now = now.plus(time);
    }

    /** Waits until everything is written. */
    Journal written() {
        await().untilAsserted(() -> assertThat(journal.flush()).as(() -> journal.status().toString()).isTrue());
        return journal;
    }

    /** Lets retention finish: it takes one step after each pass of the writer. */
    void prune() {
        IntStream.range(0, 20).forEach(step -> written());
    }

    List<String> texts(JournalEntry.Kind... kinds) {
        return written().history(HistoryQuery.latest(1000).kinds(kinds)).stream().map(JournalEntry::text)
                .map(text -> text.replace("java.lang.IllegalStateException: ", "")).toList();
    }

    void sql(String script) throws SQLException {
        try (Connection connection = store.connect()) {
            Sql.execute(connection, script);
        }
    }

    @Override
    public void close() {
        if (journal != null) {
            journal.close(Duration.ofMinutes(1));
        }
    }
}
