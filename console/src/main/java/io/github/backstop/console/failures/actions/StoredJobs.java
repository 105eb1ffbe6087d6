// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.console.failures.JobState;
import io.github.backstop.console.failures.JobStatus;
import io.github.backstop.fleet.journal.JournalUnavailableException;
import io.github.backstop.fleet.journal.SharedDatabase;
import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.management.RedriveMessage;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The table of jobs. A job is a row with a lease: whoever renews the lease runs the job. */
final class StoredJobs {
    static final Duration LEASE = Duration.ofSeconds(15);

    /** Longer than the lease, so that a job which another server takes over is never shown as interrupted. */
    static final Duration ABANDONED = LEASE.plusSeconds(5);
    private static final String EXPIRED = "(state = 'RUNNING' and renewed_at <= " + Sql.ago(LEASE) + ")";
    private static final String FOLLOW_UPS = " from backstop_job_followup f join backstop_job u on u.id = f.job "
            + "where f.kept_job = j.id";
    private static final String UNDOS = FOLLOW_UPS + " and u.exact_action = 'UNDO' and u.done > 0";
    /** An undo of 0.14.0 is no follow-up, and is known only by undone_by. */
    private static final String SELECT = "select j.*, current_timestamp as read_at, "
            + "exists (select 1 from backstop_job_followup f where f.job = j.id) as follows, "
            + "(select count(*)" + FOLLOW_UPS + ") as follow_ups, "
            + "(select max(u.renewed_at)" + FOLLOW_UPS + " and u.state = 'RUNNING') as followed_at, "
            + "case when j.state = 'DONE' and j.done = (select sum(u.done)" + UNDOS + ") "
            + "then (select u.id" + UNDOS + " order by u.started_at desc limit 1) else '' end as restored_by, "
            + "coalesce((select sum(u.done)" + FOLLOW_UPS + "), "
            + "(select u.done from backstop_job u where u.id = j.undone_by), 0) as taken_out from backstop_job j ";
    /** Ends each element of a list in a column. No queue or port has it in its name. */
    private static final String END = "\u001f";

    /**
     * What undos and purges have done with a job's messages.
     *
     * @param undoneBy the latest undo of all its messages; usually empty
     * @param restoredBy the undo that brought back the last of its messages, if all are back
     * @param takenOut the messages that they are known to have taken off the trash queue
     */
    record FollowUps(int count, boolean running, String undoneBy, String restoredBy, int takenOut) {
    }

    /**
     * @param operator who started or last resumed it
     * @param readAt   by the database's clock, as are {@code renewed} and the time of the purge
     */
    record Job(JobDefinition definition, JobPosition position, String operator, String server, Instant renewed,
            Instant readAt, boolean cancelled, boolean isPurge, FollowUps followUps) {
        String id() {
            return definition.id();
        }

        Duration sinceRenewal() {
            return Duration.between(renewed, readAt);
        }

        boolean isDue() {
            return position.keptUntil().filter(until -> !until.isAfter(readAt)).isPresent();
        }

        boolean isUndone() {
            return !followUps.undoneBy().isEmpty();
        }

        /** Returns whether it is running, or an undo or a purge of it is. */
        boolean isBusy() {
            return position.state() == JobState.RUNNING || followUps.running();
        }

        /** Returns the most that it can have on the trash queue, where a locked message cannot be seen. */
        int mayKeep() {
            return position.mayHaveMoved() - followUps.takenOut();
        }

        /** A purge is not resumed, because a new one first checks what is due. */
        JobStatus status() {
            String undo = isUndone() ? followUps.undoneBy() : followUps.restoredBy();
            return definition.status(position, renewed, server, !isPurge && !isUndone(), undo,
                    mayKeep() > 0 && !followUps.running());
        }
    }

    /** A job that this server is to run. */
    record Claim(Job job, StoredJobLog log) {
    }

    private final SharedDatabase database;
    private final LongSupplier nanos;

    StoredJobs(SharedDatabase database) {
        this(database, System::nanoTime);
    }

    /** @param nanos measures the age of this server's leases */
    StoredJobs(SharedDatabase database, LongSupplier nanos) {
        this.database = database;
        this.nanos = nanos;
    }

    boolean isAvailable() {
        try {
            return database.transaction(connection -> find(connection, "").isEmpty());
        } catch (JournalUnavailableException down) {
            return false;
        }
    }

    /** Throws for a redrive if another one of its port is running. */
    StoredJobLog create(JobDefinition job, JobPosition start, List<JobItem> items) {
        return database.transaction(connection -> create(connection, job, start, items));
    }

    StoredJobLog create(Connection connection, JobDefinition job, JobPosition start, List<JobItem> items)
            throws SQLException {
        String owner = UUID.randomUUID().toString();
        JobItems.insert(connection, job.id(), items);
        if (!isOnlyRedrive(connection, job)) { // after the items, so that the lock is held briefly
            throw new PortRefusedException(RedriveMessage.UNDER_WAY);
        }
        boolean asMove = job.action() == Action.UNDO || job.action() == Action.EDIT;
        Sql.update(connection, "insert into backstop_job (id, action, exact_action, dry_run, operator_name, "
                + "acting_operator, per_second, keep_seconds, total, targets, ports, actors, started_at, owner, "
                + "server, seen, left_out, code) values (" + Sql.placeholders(18) + ")", job.id(),
                (asMove ? Action.MOVE : job.action()).name(), asMove ? job.action().name() : "", job.dryRun(),
                job.operator(), job.operator(), job.perSecond(), job.keep().toSeconds(), job.total(),
                join(job.targets().entrySet().stream().map(target -> target.getValue() + " " + target.getKey())),
                join(job.ports().stream()), join(job.actors().stream()), job.started(), owner, database.serverName(),
                start.seen(), job.leftOut(), job.code());
        return new StoredJobLog(database, job.id(), owner, false, nanos);
    }

    /** Removes a job that has done nothing. */
    void remove(String id) {
        database.transaction(connection -> Sql.update(connection, "delete from backstop_job_item where job = ?", id)
                + Sql.update(connection, "delete from backstop_job where id = ?", id));
    }

    /** The answer holds until the transaction ends, because other servers wait here. True for any other action. */
    private boolean isOnlyRedrive(Connection connection, JobDefinition job) throws SQLException {
        if (job.action() != Action.REDRIVE) {
            return true;
        }
        database.lock(connection);
        String others = " where action = 'REDRIVE' and state = 'RUNNING' and actors = ? and id <> ? and renewed_at ";
        String port = join(job.actors().stream());
        // A server that was only frozen must not go on beside this job when it wakes.
        Sql.update(connection, "update backstop_job set owner = ''" + others + "<= " + Sql.ago(ABANDONED), port,
                job.id());
        return Sql.query(connection, "select 1 from backstop_job" + others + "> " + Sql.ago(ABANDONED), row -> true,
                port, job.id()).isEmpty();
    }

    Optional<Job> find(String id) {
        return database.transaction(connection -> find(connection, id));
    }

    static Optional<Job> find(Connection connection, String id) throws SQLException {
        return Sql.query(connection, SELECT + "where id = ?", StoredJobs::read, id).stream().findFirst();
    }

    /** Returns every unfinished job, and the newest of the others. */
    List<Job> recent(int most) {
        return Stream.concat(running().stream(), select("where state <> 'RUNNING' order by started_at desc limit "
                + most).stream()).toList();
    }

    List<Job> running() {
        return select("where state = 'RUNNING'");
    }

    List<Job> renewedSince(Instant time) {
        return select("where renewed_at >= ? order by started_at", time);
    }

    /** Returns the deletes and edits whose messages are on a trash queue. */
    List<Job> kept() {
        return select("where kept_until is not null order by kept_until");
    }

    Optional<Job> undoneBy(String undo) {
        return select("where kept_until is not null and undone_by = ?", undo).stream().findFirst();
    }

    /** An earlier one that has been resumed comes first. */
    Optional<Job> lastRedrive(String port) {
        return select("where action = 'REDRIVE' and actors = ? order by (state = 'RUNNING' and renewed_at > "
                + Sql.ago(ABANDONED) + ") desc, started_at desc limit 1", port + END).stream().findFirst();
    }

    private List<Job> select(String condition, Object... values) {
        return database.transaction(connection -> Sql.query(connection, SELECT + condition, StoredJobs::read, values));
    }

    /** Returns empty if the lease is valid, as it is when another server was faster. */
    Optional<Claim> takeOver(JobDefinition job) {
        return claim(job, "", EXPIRED);
    }

    /** Returns empty if the job runs, is done or has been undone. */
    Optional<Claim> resume(JobDefinition job, String operator) {
        return claim(job, "state = 'RUNNING', ended_at = null, cancelled = false, acting_operator = ?, ",
                "undone_by = '' and (state not in ('RUNNING', 'DONE') or " + EXPIRED + ")", operator);
    }

    /**
     * Forgets the audit mark, so that what the last run announced stays in the audit until it has an outcome. Returns
     * empty for a redrive while another one of its port is running.
     */
    private Optional<Claim> claim(JobDefinition job, String changes, String condition, String... values) {
        String owner = UUID.randomUUID().toString();
        String update = "update backstop_job set " + changes + "owner = ?, server = ?, renewed_at = current_timestamp, "
                + "revision = 0, audit_mark = null, note = '' where id = ? and " + condition;
        Object[] all = Stream.concat(Stream.of(values), Stream.of(owner, database.serverName(), job.id())).toArray();
        StoredJobLog log = new StoredJobLog(database, job.id(), owner, true, nanos);
        return database.transaction(connection -> isOnlyRedrive(connection, job)
                && Sql.update(connection, update, all) > 0 ? find(connection, job.id()) : Optional.<Job>empty())
                .map(claimed -> new Claim(claimed, log));
    }

    /** Ends a job that nobody runs, or else asks its server to. */
    void cancel(String id, Instant now) {
        database.transaction(connection -> Sql.update(connection, "update backstop_job set state = 'CANCELLED', "
                + "owner = '', ended_at = ? where id = ? and " + EXPIRED, now, id) > 0
                || Sql.update(connection, "update backstop_job set cancelled = true where id = ? and state = 'RUNNING'",
                        id) > 0);
    }

    /** Removes old jobs, and the items that no resume, undo or follow-up will read. */
    void prune() {
        String old = "kept_until is null and renewed_at < " + Sql.ago(database.retention()) + " and id not in (select "
                + "f.job from backstop_job_followup f join backstop_job k on k.id = f.kept_job "
                + "where k.kept_until is not null)";
        String finished = "kept_until is null and state = 'DONE' and renewed_at < " + Sql.ago(Duration.ofHours(1));
        database.exclusively(connection -> {
            Sql.update(connection, "delete from backstop_job_item where job in (select id from backstop_job where ("
                    + old + ") or (" + finished + "))");
            Sql.update(connection, "delete from backstop_job where " + old);
            return Sql.update(connection, "delete from backstop_job_followup f "
                    + "where not exists (select 1 from backstop_job j where j.id = f.job)");
        });
    }

    private static Job read(ResultSet row) throws SQLException {
        Map<String, Integer> targets = new TreeMap<>();
        split(row.getString("targets")).stream().map(target -> target.split(" ", 2))
                .forEach(target -> targets.put(target[1], Integer.valueOf(target[0])));
        String exact = row.getString("exact_action");
        JobDefinition definition = new JobDefinition(row.getString("id"),
                Action.valueOf(exact.isEmpty() ? row.getString("action") : exact), row.getBoolean("dry_run"),
                row.getString("operator_name"), row.getDouble("per_second"),
                Duration.ofSeconds(row.getLong("keep_seconds")), row.getInt("total"), targets,
                split(row.getString("ports")), split(row.getString("actors")),
                Sql.instant(row, "started_at").orElseThrow(), row.getString("left_out"), row.getString("code"));
        Instant readAt = Sql.instant(row, "read_at").orElseThrow();
        Instant renewed = Sql.instant(row, "renewed_at").orElseThrow();
        Instant abandonedUntil = readAt.minus(ABANDONED);
        JobState state = JobState.valueOf(row.getString("state"));
        JobPosition position = new JobPosition(
                state == JobState.RUNNING && !renewed.isAfter(abandonedUntil) ? JobState.INTERRUPTED : state,
                row.getInt("done"), row.getInt("gone"), row.getInt("refused"), row.getInt("in_doubt"),
                row.getInt("processed"), row.getInt("failed_again"), row.getString("note"),
                row.getString("last_refusal"), Sql.instant(row, "ended_at"), Sql.instant(row, "kept_until"),
                row.getInt("next_item"), row.getInt("announced_until"), row.getInt("seen"));
        FollowUps followUps = new FollowUps(row.getInt("follow_ups"),
                Sql.instant(row, "followed_at").filter(abandonedUntil::isBefore).isPresent(),
                row.getString("undone_by"), row.getString("restored_by"), row.getInt("taken_out"));
        return new Job(definition, position, row.getString("acting_operator"), row.getString("server"), renewed, readAt,
                row.getBoolean("cancelled"), row.getBoolean("follows") && definition.destroys(), followUps);
    }

    private static String join(Stream<String> elements) {
        return elements.map(element -> element + END).collect(Collectors.joining());
    }

    private static List<String> split(String column) {
        List<String> parts = List.of(column.split(END, -1));
        return parts.subList(0, parts.size() - 1);
    }
}
