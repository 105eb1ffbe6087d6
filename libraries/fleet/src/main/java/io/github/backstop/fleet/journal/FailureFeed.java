// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.journal;

import io.github.backstop.port.journal.EarlyCommits;
import io.github.backstop.port.journal.FailureFilter;
import io.github.backstop.port.journal.JournalQueue;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Fills this server's {@link FailureFilter} with the failures that its ports have not seen: those from before its
 * start, and those of other servers. It reads in short steps, the newest first. Only the writer's thread uses it.
 */
final class FailureFeed {

    private static final int STEP = 1000;
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final Duration FILL_INTERVAL = Duration.ofMinutes(30);
    /** A filter forgets nothing, so it is filled anew when this share of its bits has been added. */
    private static final double GROWTH = 0.15;

    private record Row(long id, String messageId, String putTimeHash) { }

    private final FailureFilter filter;
    private final EarlyCommits early;
    private final boolean shared;
    private Instant due = Instant.MIN;
    private Instant fillDue = Instant.MAX;
    private double fillOfJournal;
    /** The present reading has the entries above {@code floor} up to {@code next} before it. */
    private long floor;
    private long next;
    private long top;
    private long previousTop;

    FailureFeed(JournalQueue queue, boolean shared) {
        filter = queue.failed();
        early = queue.early();
        this.shared = shared;
    }

    /** Returns whether a reading is under way, so that the next step should follow at once. */
    boolean isReading() {
        return next > floor;
    }

    /** Returns whether the filter has had every failure of the journal since it was last empty. */
    boolean isComplete() {
        return !fillDue.equals(Instant.MAX);
    }

    boolean isDue(Instant now) {
        return isReading() || !now.isBefore(due) || !now.isBefore(fillDue);
    }

    void step(Connection connection, Instant now) throws SQLException {
        if (!isReading()) {
            begin(connection, now);
        }
        if (isReading()) {
            List<Row> page = Sql.query(connection, "select id, message_id, put_time_hash from backstop_entry "
                    + "where kind = 'FAILURE' and id <= ? and id > ? order by kind, id desc limit " + STEP,
                    row -> new Row(row.getLong(1), row.getString(2), row.getString(3)), next, floor);
            page.forEach(row -> filter.add(row.messageId(), row.putTimeHash()));
            next = page.size() < STEP ? floor : page.get(STEP - 1).id() - 1;
        }
        if (!isReading() && !isComplete()) {
            fillOfJournal = filter.fill();
            fillDue = now.plus(FILL_INTERVAL);
        }
    }

    /** Each reading repeats the one before, because servers do not commit their entries in the order of the ids. */
    private void begin(Connection connection, Instant now) throws SQLException {
        long newest = Sql.query(connection, "select max(id) from backstop_entry", row -> row.getLong(1)).get(0);
        if (!now.isBefore(fillDue)) {
            fillDue = now.plus(FILL_INTERVAL);
            if (filter.fill() > fillOfJournal + GROWTH) {
                early.begin();
                filter.clear();
                fillDue = Instant.MAX;
            }
        }
        boolean readsAll = !isComplete() || newest < top; // a restored journal has lower ids
        floor = readsAll ? 0 : shared ? previousTop : newest;
        previousTop = readsAll ? newest : top;
        top = newest;
        next = newest;
        due = shared ? now.plus(INTERVAL) : Instant.MAX;
    }
}
