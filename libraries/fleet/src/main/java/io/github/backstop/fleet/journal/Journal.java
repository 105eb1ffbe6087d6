// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.common.privacy.Privacy;
import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.journal.JournalQueue;
import io.github.backstop.port.journal.JournalSpool;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import javax.management.MBeanServer;
import javax.naming.InitialContext;
import javax.sql.DataSource;

/**
 * The lasting history of failures, port events and operator actions. It holds no message bodies. Thread safe.
 *
 * <p>Queries throw {@link JournalUnavailableException} while the database is down.
 */
public final class Journal implements AutoCloseable {

    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CATCH_UP = Duration.ofSeconds(2);
    private static final int IDS_PER_ENTRY = 100;

    private final JournalSettings settings;
    private final JournalDatabase database;
    private final SharedDatabase shared;
    private final JournalQueue queue;
    private final Backlog backlog;
    private final JournalWriter writer;
    private final Clock clock;

    Journal(JournalSettings settings, Store store, MBeanServer server, Clock clock) {
        this.settings = settings;
        this.clock = clock;
        database = new JournalDatabase(store, Migrations.CURRENT);
        shared = new SharedDatabase(database, settings, clock);
        queue = new JournalQueue(server);
        backlog = new Backlog(queue, new JournalSpool(settings.directory()), clock);
        writer = new JournalWriter(database, backlog, queue, settings, clock);
        writer.start();
    }

    /** Starts the journal that the system properties describe. Invalid ones leave it unavailable, with the reason. */
    public static Journal start(Properties system, MBeanServer server) {
        JournalSettings settings;
        Store store;
        try {
            settings = JournalSettings.of(system);
            store = settings.dataSource().isEmpty() ? new H2Store(settings.directory(), settings.shared())
                    : new PostgresStore(settings.dataSource(), InitialContext::doLookup);
        } catch (IllegalArgumentException invalid) {
            // Running on the defaults could delete entries that were meant to be kept.
            settings = JournalSettings.defaults(system);
            store = Store.refusing(invalid.getMessage());
        }
        return new Journal(settings, store, server, Clock.systemUTC());
    }

    /**
     * Starts a shared journal in a program without JNDI. The property {@code dataSource} only names the database.
     *
     * @throws IllegalArgumentException for an invalid property
     */
    public static Journal start(Properties properties, MBeanServer server, DataSource database) {
        JournalSettings settings = JournalSettings.of(properties);
        return new Journal(settings, new PostgresStore(settings.dataSource(), name -> database), server,
                Clock.systemUTC());
    }

    /** Starts an embedded journal with the default settings. */
    public static Journal inDirectory(Path directory, MBeanServer server) {
        Properties properties = new Properties();
        properties.setProperty(JournalSettings.PREFIX + "directory", directory.toString());
        return start(properties, server);
    }

    public LoginTable logins() {
        return new LoginTable(database);
    }

    /** Returns the way to the other tables that servers share. */
    public SharedDatabase database() {
        return shared;
    }

    /** Never waits for the database. */
    public JournalStatus status() {
        Sentence problem = writer.problem();
        return new JournalStatus(settings.enabled(), problem.plain().isEmpty(), database.name(), problem.plain(),
                Privacy.ofThisServer().text(problem.quote()), backlog.size(), queue.dropped());
    }

    /** Returns one page, newest first, of all servers that share the database. */
    public List<JournalEntry> history(HistoryQuery query) {
        return read(connection -> EntryQueries.history(connection, query));
    }

    /** Joins the histories of messages that have got a new id. */
    public void idsChanged(Map<String, String> oldByNewId) {
        if (settings.enabled() && !oldByNewId.isEmpty()) {
            database.transaction(connection -> {
                IdChanges.add(connection, oldByNewId);
                return null;
            });
        }
    }

    /** Records where failed messages are, unless their histories already say how they got there. */
    public void found(List<Sighting> seen) {
        if (!settings.enabled() || seen.isEmpty()) {
            return;
        }
        List<Sighting> unexplained = read(connection -> Sightings.unexplained(connection, seen));
        if (!unexplained.isEmpty()) {
            // Another server may be reading the same queue.
            shared.exclusively(connection -> {
                new EntryInserts(settings.server()).insert(connection, Sightings.unexplained(connection, unexplained)
                        .stream().map(one -> Sightings.entry(one, clock.instant())).toList());
                return null;
            });
        }
    }

    /** Adds the moves of messages that have failed to their histories, and returns how many those are. */
    public int reported(String operator, List<ReportedMove> moves) {
        if (!settings.enabled()) {
            return 0;
        }
        List<String> added = read(connection ->
                ReportedMoves.add(connection, settings.server(), operator, moves, clock.instant()));
        Sql.partition(added, IDS_PER_ENTRY)
                .forEach(ids -> shared.log(new OperatorAction(operator, "", "", "reported moves or deletes", ids)));
        return added.size();
    }

    /** Returns the ids that a message got after this one, which may be spelled in any way, or be only its end. */
    public Set<String> laterIds(String messageId) {
        return database.transaction(connection -> IdChanges.after(connection, messageId));
    }

    /**
     * Returns all ids that the message has had.
     *
     * @throws IllegalArgumentException for only the end of an id
     */
    public Set<String> allIds(String messageId) {
        return read(connection -> IdLookup.forActing(connection, messageId));
    }

    /**
     * Returns the queue on which the history of a message ends. Empty after a commit or a delete, and after a move that
     * may not have happened or whose target is not stored.
     *
     * @param ids as from {@link #allIds}
     */
    public Optional<String> lastQueue(Set<String> ids) {
        return read(connection -> EntryQueries.lastQueue(connection, ids));
    }

    /** Returns the latest failure of each message. Messages without a known cause are absent. */
    public Map<MessageKey, JournalEntry> causes(Collection<MessageKey> messages) {
        return spans(messages).entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, spans -> spans.getValue().get(0).latest()));
    }

    /** As {@link #causes}, for each port and queue on which a message or a copy of it failed, the latest first. */
    public Map<MessageKey, List<FailureSpan>> spans(Collection<MessageKey> messages) {
        return read(connection -> EntryQueries.spans(connection, messages));
    }

    /** Returns the failed deliveries of a message, newest first; at most {@value HistoryQuery#MAX_LIMIT}. */
    public List<JournalEntry> failures(MessageKey message) {
        return read(connection -> EntryQueries.failures(connection, message));
    }

    /** Logs and records the action with every message id. Never waits for the database. */
    public void audit(OperatorAction action) {
        List<String> ids = action.messageIds();
        for (List<String> part : ids.isEmpty() ? List.of(ids) : Sql.partition(ids, IDS_PER_ENTRY)) {
            shared.log(new OperatorAction(action.operator(), action.port(), action.job(), action.text(), part));
            if (settings.enabled()) {
                queue.offer(PendingEntry.action(clock.instant(), action, part).fields(), Math.max(1, part.size()));
            }
        }
    }

    /**
     * Deletes a message's entries under {@link #allIds}, on all servers that share the database, and audits that.
     * The audit of what operators did with the message stays: it holds none of its content.
     *
     * @return the number of entries deleted
     */
    public int erase(String messageId, String operator) {
        if (messageId.isBlank()) {
            throw new IllegalArgumentException("the id of the message must not be empty");
        }
        if (!flush()) {
            throw new JournalUnavailableException("entries are waiting to be written, so nothing was erased");
        }
        Set<String> ids = allIds(messageId);
        int erased = database.transaction(connection -> {
            int entries = 0;
            for (String id : ids) {
                entries += EntryQueries.erase(connection, id);
            }
            return entries;
        });
        String text = "erased the history (" + erased + (erased == 1 ? " entry)" : " entries)");
        audit(new OperatorAction(operator, "", "", text, List.of(messageId)));
        flush();
        return erased;
    }

    /** Waits up to ten seconds for this server's entries to be written, and returns whether they were. */
    public boolean flush() {
        return writer.flush(WRITE_TIMEOUT);
    }

    /**
     * Returns the messages' causes and exempts them from retention. Call it when a message is first seen on a queue,
     * and at least hourly while it stays there.
     */
    public Map<MessageKey, List<FailureSpan>> retain(Collection<MessageKey> messages) {
        Map<MessageKey, List<FailureSpan>> causes = spans(messages);
        return database.transaction(connection -> {
            Retention.mark(connection, causes.values().stream().flatMap(List::stream).map(FailureSpan::latest).toList(),
                    clock.instant());
            return causes;
        });
    }

    private <T> T read(JournalDatabase.Work<T> query) {
        if (backlog.size() > 0 && writer.problem().plain().isEmpty()) {
            writer.flush(CATCH_UP); // operators expect to see what they have just done
        }
        return database.transaction(query);
    }

    @Override
    public void close() {
        close(WRITE_TIMEOUT);
    }

    void close(Duration timeout) {
        writer.stop(timeout);
    }
}
