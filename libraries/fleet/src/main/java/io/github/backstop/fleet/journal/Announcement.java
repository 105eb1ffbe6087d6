// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Supplier;

/** Puts the ids of an action that is no job in the audit before their messages are touched, as a job does. */
public final class Announcement {
    private static final int IDS_PER_LINE = 100;

    private final Journal journal;
    private final SharedDatabase database;
    private final OperatorAction intent;

    /** @param intent its text follows "about to be", as "deleted from BOQ" does */
    public Announcement(Journal journal, OperatorAction intent) {
        this.journal = journal;
        this.intent = intent;
        database = journal.database();
    }

    /** Runs an action that audits what it has done. That entry then replaces the announcement. */
    public <T> T around(Supplier<T> action) {
        Optional<Long> mark = intent.messageIds().isEmpty() ? Optional.empty() : announce();
        T result;
        try {
            result = action.get();
        } catch (NoSuchElementException | IllegalArgumentException untouched) {
            mark.ifPresent(this::retract);
            throw untouched;
        } catch (RuntimeException failed) {
            // If only the reply to a commit was lost, the message has moved.
            if (mark.isPresent()) {
                journal.audit(saying("refused or interrupted; may not have been ", intent.messageIds()));
                retract(mark.get());
            }
            throw failed;
        }
        mark.ifPresent(this::retract);
        return result;
    }

    /** Returns empty if only the server's log has it. An operator must be able to act while the database is down. */
    private Optional<Long> announce() {
        try {
            if (database.isRecording()) {
                return Optional.of(database.transaction(
                        connection -> database.announce(connection, List.of(coming(intent.messageIds())))));
            }
        } catch (JournalUnavailableException down) {
            // The journal reports its outage.
        }
        Sql.partition(intent.messageIds(), IDS_PER_LINE).forEach(ids -> database.logAnnouncement(coming(ids)));
        return Optional.empty();
    }

    private void retract(long mark) {
        try {
            if (journal.flush()) {
                database.transaction(connection -> {
                    database.retract(connection, coming(intent.messageIds()), mark);
                    return null;
                });
            }
        } catch (JournalUnavailableException down) {
            // The announcement stays, and the outcome follows it.
        }
    }

    private OperatorAction coming(List<String> ids) {
        return saying("about to be ", ids);
    }

    private OperatorAction saying(String prefix, List<String> ids) {
        return new OperatorAction(intent.operator(), intent.port(), "", prefix + intent.text(), ids);
    }
}
