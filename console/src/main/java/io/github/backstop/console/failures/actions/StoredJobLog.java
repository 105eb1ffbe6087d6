// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.journal.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** A lease on a stored job. Progress and audit commit together, and only while the lease is this run's. */
final class StoredJobLog implements JobLog {
    private final SharedDatabase database;
    private final String job;
    private final String owner;
    private final boolean continued;
    private final LongSupplier nanos;
    // guarded by this
    /** When this run last asked for the lease and got it. The database counts from a later time. */
    private long confirmedAt;
    private boolean lapsed;

    private record Lease(long revision, Optional<Long> auditMark) {
    }

    /** @param continued whether an earlier run may have left announcements in the audit */
    StoredJobLog(SharedDatabase database, String job, String owner, boolean continued, LongSupplier nanos) {
        this.continued = continued;
        this.database = database;
        this.job = job;
        this.owner = owner;
        this.nanos = nanos;
        confirmedAt = nanos.getAsLong();
    }

    @Override
    public List<JobItem> items(int from, int most) {
        return database.transaction(connection -> JobItems.range(connection, job, from, from + most));
    }

    @Override
    public List<JobItem> unsettled(int most) {
        return database.transaction(connection -> JobItems.unsettled(connection, job, most));
    }

    @Override
    public Set<String> targets(int from) {
        return Set.copyOf(database.transaction(connection -> JobItems.targetsFrom(connection, job, from)));
    }

    @Override
    public synchronized boolean isConfirmed() {
        return nanos.getAsLong() - confirmedAt < StoredJobs.LEASE.toNanos();
    }

    @Override
    public synchronized boolean hasLapsed() {
        return lapsed || !isConfirmed();
    }

    private synchronized void confirm(long askedAt) {
        lapsed = hasLapsed();
        confirmedAt += Math.max(0, askedAt - confirmedAt);
    }

    @Override
    public boolean save(Checkpoint checkpoint) {
        long askedAt = nanos.getAsLong();
        boolean owned = database.transaction(connection -> {
            Optional<Lease> lease = Sql.query(connection,
                    "select revision, audit_mark from backstop_job where id = ? and owner = ? for update",
                    row -> new Lease(row.getLong(1), Optional.ofNullable(row.getObject(2, Long.class))), job, owner)
                    .stream().findFirst();
            if (lease.isPresent() && lease.get().revision() < checkpoint.revision()) {
                write(connection, checkpoint, lease.get());
            } else {
                extend(connection);
            }
            return lease.isPresent();
        });
        if (owned) {
            confirm(askedAt);
        }
        checkpoint.audit().forEach(database::log);
        if (owned && !database.isRecording()) {
            checkpoint.announced().forEach(database::logAnnouncement);
        }
        return owned;
    }

    private void write(Connection connection, Checkpoint checkpoint, Lease lease) throws SQLException {
        if (lease.auditMark().isPresent()) {
            database.retract(connection, job, lease.auditMark().get());
        }
        if (continued) {
            database.retract(connection, job, checkpoint.audit());
        }
        database.audit(connection, checkpoint.audit());
        Long mark = checkpoint.announced().isEmpty() ? null : database.announce(connection, checkpoint.announced());
        JobItems.record(connection, job, checkpoint.outcomes());
        JobItems.describe(connection, job, checkpoint.described());
        place(connection, checkpoint.position(), mark, checkpoint.revision());
    }

    /** Records the position of a job that no run works on. */
    void place(Connection connection, JobPosition at) throws SQLException {
        place(connection, at, null, 0);
    }

    private void place(Connection connection, JobPosition at, Long mark, long revision) throws SQLException {
        // This server's clock may be wrong, and must not decide when messages are destroyed.
        String keptUntil = at.keptUntil().isEmpty() ? "null" : "current_timestamp + keep_seconds * interval '1' second";
        Sql.update(connection, "update backstop_job set state = ?, done = ?, gone = ?, refused = ?, in_doubt = ?, "
                + "processed = ?, failed_again = ?, note = ?, ended_at = ?, next_item = ?, announced_until = ?, "
                + "last_refusal = ?, seen = ?, audit_mark = ?, revision = ?, renewed_at = current_timestamp, "
                + "kept_until = " + keptUntil + " where id = ?",
                at.state().name(), at.done(), at.gone(), at.refused(), at.inDoubt(), at.processed(), at.failedAgain(),
                at.note(), at.ended().orElse(null), at.next(), at.announcedUntil(), at.lastRefusal(), at.seen(), mark,
                revision, job);
    }

    /** Keeps the lease, and returns whether the run is to go on. */
    boolean renew() {
        long askedAt = nanos.getAsLong();
        boolean goOn = database.transaction(connection -> {
            extend(connection);
            return !Sql.query(connection, "select 1 from backstop_job where id = ? and owner = ? and not cancelled",
                    row -> true, job, owner).isEmpty();
        });
        if (goOn) {
            confirm(askedAt);
        }
        return goOn;
    }

    private void extend(Connection connection) throws SQLException {
        Sql.update(connection, "update backstop_job set renewed_at = current_timestamp where id = ? and owner = ?",
                job, owner);
    }

    /** Lets another server take over at once. */
    void release() {
        database.transaction(connection -> Sql.update(connection, "update backstop_job set owner = '', renewed_at = "
                + Sql.ago(StoredJobs.LEASE) + " where id = ? and owner = ?", job, owner));
    }

    @Override
    public boolean isStored() {
        return true;
    }
}
