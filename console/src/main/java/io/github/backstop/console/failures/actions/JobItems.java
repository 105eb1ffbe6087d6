// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures.actions;

import io.github.backstop.fleet.journal.Sql;
import io.github.backstop.port.management.Described;
import io.github.backstop.port.management.Descriptor;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The table of the jobs' messages. */
final class JobItems {
    private static final int ROWS_PER_BATCH = 1000;
    private static final String OF_JOB = "select * from backstop_job_item where job = ? and ";
    private static final String UNMARKED = "target <> '' and descriptor = '' ";

    private JobItems() {
    }

    static void insert(Connection connection, String job, List<JobItem> items) throws SQLException {
        for (int from = 0; from < items.size(); from += ROWS_PER_BATCH) {
            Sql.batch(connection, "insert into backstop_job_item (job, item, name, message_id, fingerprint, port, "
                    + "actor, queue_key, queue, source, target, refusal, seen, descriptor) values ("
                    + Sql.placeholders(14) + ")",
                    items.subList(from, Math.min(from + ROWS_PER_BATCH, items.size())).stream()
                            .map(item -> new Object[] {job, item.number(), item.name(), item.messageId(),
                                item.fingerprint(), item.port(), item.actor(), item.queueKey(), item.queue(),
                                item.source(), item.target(), item.refusal(), item.seen(), descriptor(item)})
                            .toList());
        }
    }

    static List<JobItem> range(Connection connection, String job, int from, int until) throws SQLException {
        return Sql.query(connection, OF_JOB + "item >= ? and item < ? order by job, item", JobItems::read, job, from,
                until);
    }

    static List<JobItem> unsettled(Connection connection, String job, int most) throws SQLException {
        return Sql.query(connection, OF_JOB + "outcome = 'DONE' order by job, item limit " + most, JobItems::read, job);
    }

    /** Returns, for each message that has one of this job's marks, its item. The messages keep their order. */
    static Map<Described, JobItem> ofMarks(Connection connection, String job, int total, List<Described> messages)
            throws SQLException {
        Map<Described, JobItem> found = new LinkedHashMap<>();
        Map<Integer, JobItem> near = new HashMap<>();
        for (Described message : messages) {
            int number = TrashMark.itemNumber(job, message);
            if (!TrashMark.isOn(message) || number >= total) {
                continue;
            } else if (!near.containsKey(number)) { // messages lie in about the order of their items
                near.clear();
                range(connection, job, number, number + messages.size()).forEach(item -> near.put(item.number(), item));
            }
            JobItem item = near.get(number);
            if (item != null && item.descriptor().isPresent()
                    && Trash.messageId(item.name()).equals(Trash.messageId(message.name()))) {
                found.put(message, item);
            }
        }
        return found;
    }

    /** Returns the items with this MsgId that were to go to a trash queue. */
    static List<JobItem> withId(Connection connection, String job, String messageId) throws SQLException {
        return Sql.query(connection, OF_JOB + "message_id = ? and target <> '' order by job, item", JobItems::read, job,
                messageId);
    }

    /** Returns the jobs that keep messages, and have an item with this MsgId. */
    static List<String> jobsKeeping(Connection connection, String messageId) throws SQLException {
        return Sql.query(connection, "select id from backstop_job j where kept_until is not null and exists (select 1 "
                + "from backstop_job_item i where i.job = j.id and i.message_id = ?) order by kept_until",
                row -> row.getString(1), messageId);
    }

    /** Returns the number of items of each job that gives its messages marks. */
    static List<Map.Entry<String, Integer>> jobsWithMarks(Connection connection) throws SQLException {
        return Sql.query(connection, "select id, total from backstop_job where keep_seconds > 0",
                row -> Map.entry(row.getString(1), row.getInt(2)));
    }

    /** Returns the items without a {@link TrashMark} that a delete was to put on a trash queue, done or not. */
    static List<JobItem> meantForTrash(Connection connection, String job) throws SQLException {
        return Sql.query(connection, OF_JOB + UNMARKED + "order by job, item", JobItems::read, job);
    }

    /** Returns the items that a delete has, or may have, put on a trash queue without a mark. */
    static List<JobItem> trashed(Connection connection, String job) throws SQLException {
        return Sql.query(connection, OF_JOB + UNMARKED + "and outcome in ('', 'DONE') "
                + "and item < (select announced_until from backstop_job where id = ?) order by job, item",
                JobItems::read, job, job);
    }

    /** Returns those of {@link #meantForTrash} whose message has this MsgId. */
    static List<JobItem> unmarked(Connection connection, String job, String messageId) throws SQLException {
        return Sql.query(connection, OF_JOB + UNMARKED + "and message_id = ?", JobItems::read, job, messageId);
    }

    /** Returns the queues to which the job sends messages through this port. */
    static List<String> targets(Connection connection, String job, String actor) throws SQLException {
        return Sql.query(connection, "select distinct target from backstop_job_item where job = ? and actor = ? "
                + "and target <> ''", row -> row.getString(1), job, actor);
    }

    static List<String> targetsFrom(Connection connection, String job, int from) throws SQLException {
        return Sql.query(connection, "select distinct target from backstop_job_item where job = ? and item >= ? "
                + "and target <> ''", row -> row.getString(1), job, from);
    }

    static boolean areKeptOn(Connection connection, String queue) throws SQLException {
        return !Sql.query(connection, "select 1 from backstop_job j where kept_until is not null and exists (select 1 "
                + "from backstop_job_item i where i.job = j.id and i.target = ?) limit 1", row -> true,
                queue).isEmpty();
    }

    static void record(Connection connection, String job, Map<Integer, JobItem.Outcome> outcomes)
            throws SQLException {
        Sql.batch(connection, "update backstop_job_item set outcome = ? where job = ? and item = ?", outcomes.entrySet()
                .stream().map(item -> new Object[] {item.getValue().name(), job, item.getKey()}).toList());
    }

    static void describe(Connection connection, String job, List<JobItem> items) throws SQLException {
        Sql.batch(connection, "update backstop_job_item set descriptor = ? where job = ? and item = ?",
                items.stream().map(item -> new Object[] {descriptor(item), job, item.number()}).toList());
    }

    static String descriptor(JobItem item) {
        return item.descriptor().map(had -> had.report() + " " + had.expiry() + " " + had.feedback()).orElse("");
    }

    static Optional<Descriptor> descriptor(String column) {
        if (column.isEmpty()) {
            return Optional.empty();
        }
        int[] fields = Stream.of(column.split(" ", -1)).mapToInt(Integer::parseInt).toArray();
        return Optional.of(new Descriptor(fields[0], fields[1], fields[2]));
    }

    private static JobItem read(ResultSet row) throws SQLException {
        return new JobItem(row.getInt("item"), row.getString("name"), row.getString("message_id"),
                row.getString("fingerprint"), row.getString("port"), row.getString("actor"), row.getString("queue_key"),
                row.getString("queue"), row.getString("source"), row.getString("target"), row.getString("refusal"),
                row.getInt("seen"), descriptor(row.getString("descriptor")));
    }
}
