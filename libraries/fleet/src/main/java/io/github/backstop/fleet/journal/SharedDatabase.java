// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.common.log.LogMessage;
import io.github.backstop.common.privacy.Sentence;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;

/**
 * The journal's database, for the other things that servers share: jobs, ports and commands. Thread safe. Its
 * transactions throw {@link JournalUnavailableException} for every failure of the database.
 */
public final class SharedDatabase {

    /** Must neither commit nor close the connection. */
    public interface Work<T> {
        T run(Connection connection) throws SQLException;
    }

    private final JournalDatabase database;
    private final JournalSettings settings;
    private final EntryInserts inserts;
    private final Clock clock;

    SharedDatabase(JournalDatabase database, JournalSettings settings, Clock clock) {
        this.database = database;
        this.settings = settings;
        this.clock = clock;
        inserts = new EntryInserts(settings.server());
    }

    /** Returns false for the embedded database, which no other server can open. */
    public boolean isShared() {
        return !settings.dataSource().isEmpty();
    }

    /** Returns why a journal that should record is not open, or an empty sentence. */
    public Sentence problem() {
        try {
            if (isRecording()) {
                database.requireOpen();
            }
            return Sentence.of("");
        } catch (JournalUnavailableException closed) {
            return closed.sentence();
        }
    }

    public String serverName() {
        return settings.server();
    }

    /** Returns where this server keeps the journal's files, also with a shared database. */
    public Path directory() {
        return settings.directory();
    }

    public Duration retention() {
        return settings.retention();
    }

    public <T> T transaction(Work<T> work) {
        return database.transaction(work::run);
    }

    /** As {@link #transaction}, and one server at a time. */
    public <T> T exclusively(Work<T> work) {
        return transaction(connection -> {
            database.lock(connection);
            return work.run(connection);
        });
    }

    /** Makes the rest of the caller's transaction exclusive in the same way. */
    public void lock(Connection connection) throws SQLException {
        database.lock(connection);
    }

    /** Adds to the audit within the caller's transaction. Call {@link #log} after the commit. */
    public void audit(Connection connection, List<OperatorAction> actions) throws SQLException {
        write(connection, JournalMessage.AUDIT, actions);
    }

    /** Adds what is about to be done to the audit, and returns the mark with which to {@link #retract} it. */
    public long announce(Connection connection, List<OperatorAction> actions) throws SQLException {
        long mark = Sql.query(connection, "select max(id) from backstop_entry", row -> row.getLong(1)).get(0);
        write(connection, JournalMessage.ANNOUNCED, actions);
        return mark;
    }

    /** Removes an announcement, in the transaction that records what really happened. */
    public void retract(Connection connection, String job, long mark) throws SQLException {
        Sql.update(connection, "delete from backstop_entry where job = ? and kind = 'ACTION' and id > ? and code = ?",
                job, mark, JournalMessage.ANNOUNCED.id());
    }

    /** Removes what an interrupted run has announced about messages whose outcome is now in the audit. */
    public void retract(Connection connection, String job, List<OperatorAction> outcomes) throws SQLException {
        Sql.batch(connection, "delete from backstop_entry where message_id = ? and kind = 'ACTION' and job = ? "
                + "and code = ?", outcomes.stream().flatMap(outcome -> outcome.messageIds().stream())
                        .map(id -> new Object[] {id, job, JournalMessage.ANNOUNCED.id()}).toList());
    }

    /** The same for an action that is no job, and so shares its empty job with others. */
    void retract(Connection connection, OperatorAction action, long mark) throws SQLException {
        Sql.update(connection, "delete from backstop_entry where job = '' and kind = 'ACTION' and id > ? and code = ? "
                + "and operator_name = ? and port = ? and summary = ? and (? or message_id = ?)", mark,
                JournalMessage.ANNOUNCED.id(), action.operator(), action.port(), action.text(),
                action.messageIds().size() != 1, action.messageIds().stream().findFirst().orElse(""));
    }

    /** Writes the server log's copy of the audit. */
    public void log(OperatorAction action) {
        log(JournalMessage.AUDIT, action);
    }

    /** Announces in the server log, for when the database cannot take it. */
    public void logAnnouncement(OperatorAction action) {
        log(JournalMessage.ANNOUNCED, action);
    }

    /** Returns false if {@code backstop.journal.enabled} keeps the audit out of the database. */
    public boolean isRecording() {
        return settings.enabled();
    }

    private static void log(LogMessage code, OperatorAction action) {
        code.log(action.operator(), (action.port().isEmpty() ? "" : "port " + action.port() + ": ")
                + action.text() + (action.messageIds().isEmpty() ? "" : ": " + String.join(" ", action.messageIds())));
    }

    private void write(Connection connection, LogMessage code, List<OperatorAction> actions) throws SQLException {
        if (settings.enabled() && !actions.isEmpty()) {
            inserts.insert(connection, actions.stream()
                    .map(action -> PendingEntry.action(clock.instant(), code, action, action.messageIds())).toList());
        }
    }
}
