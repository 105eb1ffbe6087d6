// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.testing.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;

/**
 * Runs sequences of {@link BeanStep}s in one phase and in two. A branch that agrees to commit must keep the rows that
 * its bean expects, and one that refuses must keep none. The system properties work.seed and work.sequences vary a run.
 */
public final class GeneratedWork {
    private static final long SEED = Long.getLong("work.seed", 1);
    private static final int SEQUENCES = Integer.getInteger("work.sequences", 150);
    private static final int MOST_STEPS = 6;

    private final DatabaseServer database;
    private final List<String> violations = new ArrayList<>();
    private final Transactions transactions;
    private final Statement observer;

    private GeneratedWork(DatabaseServer database, Transactions transactions, Statement observer) {
        this.database = database;
        this.transactions = transactions;
        this.observer = observer;
    }

    /** Call it once for a database. */
    public static void createTables(DatabaseServer database) throws SQLException {
        List<String> definitions = new ArrayList<>(List.of("create table invoice (n int primary key)",
                "create table seen (id int primary key)", "insert into seen values (1), (2), (3)",
                "create table held (id int)", "insert into held values (1)"));
        definitions.addAll(switch (database.product()) {
            case POSTGRESQL -> List.of("create sequence numbers",
                    "create function book(int) returns int language sql "
                            + "as 'insert into invoice values ($1) returning n'",
                    "create procedure post(int) language sql as 'select book($1)'",
                    "alter table invoice set (autovacuum_enabled = off)",
                    "alter user " + DatabaseServer.USER + " set lock_timeout = 1");
            case MARIADB -> List.of("set global innodb_lock_wait_timeout = 0",
                    "create function book(r int) returns int begin insert into invoice values (r); return r; end",
                    "create procedure post(r int) insert into invoice values (r)");
            // Not 0, because Derby locks the table for a moment when it reclaims deleted rows in the background.
            case DERBY -> List.of("call syscs_util.syscs_set_database_property('derby.locks.waitTimeout', '1')");
        });
        for (String definition : definitions) {
            database.sql(definition);
        }
    }

    /** Returns each broken rule with its sequence. */
    public static List<String> violations(DatabaseServer database, XADataSource source) throws Exception {
        try (Transactions transactions = new Transactions(source); Connection observer = database.connect();
                Connection holder = database.connect()) {
            holder.setAutoCommit(false);
            holder.createStatement().execute("delete from held");
            GeneratedWork work = new GeneratedWork(database, transactions, observer.createStatement());
            work.playAll();
            holder.rollback();
            return work.violations;
        }
    }

    private void playAll() throws Exception {
        List<BeanStep> all = Stream.of(BeanStep.values()).filter(step -> step.suits(database.product())).toList();
        for (BeanStep step : all) {
            play(List.of(step), false);
            play(List.of(step, BeanStep.DUPLICATE), false);
            play(List.of(BeanStep.DUPLICATE, step), false);
            play(List.of(BeanStep.INSERT, step), false);
            play(List.of(BeanStep.INSERT, BeanStep.SAVEPOINT, step, BeanStep.UNDO), false);
        }
        Random random = new Random(SEED);
        for (int i = 0; i < SEQUENCES; i++) {
            List<BeanStep> steps = random.ints(1L + random.nextInt(MOST_STEPS), 0, all.size()).mapToObj(all::get)
                    .toList();
            play(steps, random.nextInt(8) == 0);
        }
        database.prepared().forEach(branch -> violations.add("still prepared: " + branch));
    }

    private void play(List<BeanStep> steps, boolean readOnly) throws Exception {
        for (boolean onePhase : List.of(true, false)) {
            observer.execute("delete from invoice");
            // one row for each step to update
            observer.execute("insert into invoice values (-1), (-2), (-3), (-4), (-5), (-6)");
            transactions.connection().setReadOnly(readOnly);
            String name = steps + (onePhase ? " in one phase" : " in two phases") + (readOnly ? ", read-only" : "");
            CarelessBean bean = new CarelessBean(steps);
            try {
                boolean agreed = transactions.run(onePhase, bean).isEmpty();
                List<Integer> expected = agreed ? bean.expectedRows : List.of();
                List<Integer> rows = rows();
                require(rows.equals(expected), name + " left rows " + rows + " in place of " + expected);
                require(agreed || !mustAgree(steps, bean), name + " was refused");
            } catch (XAException e) {
                violations.add(name + " failed with XA code " + e.errorCode);
            }
            if (steps.size() == 1 && !readOnly) {
                require(isOfItsKind(steps.get(0), bean), name + " is no " + steps.get(0).kind);
            }
        }
    }

    /** Keeps a mistake in a step's SQL from passing as a caught failure. */
    private static boolean isOfItsKind(BeanStep step, CarelessBean bean) {
        return switch (step.kind) {
            case READ, WRITE -> bean.failed.isEmpty();
            case FAILURE -> !bean.failed.isEmpty();
            case OTHER -> true;
        };
    }

    /** Nothing has failed, or the bean has undone its failure, or it has met a duplicate after reads alone. */
    private boolean mustAgree(List<BeanStep> steps, CarelessBean bean) {
        if (bean.failed.isEmpty()) {
            return true;
        }
        BeanStep last = steps.get(steps.size() - 1);
        if (last == BeanStep.UNDO) {
            return !bean.failed.contains(last);
        }
        return last == BeanStep.DUPLICATE && steps.subList(0, steps.size() - 1).stream().allMatch(this::isPlainRead);
    }

    /** On PostgreSQL, a change that counts no row may have had a trigger do its work. */
    private boolean isPlainRead(BeanStep step) {
        boolean changesNoRow = step == BeanStep.UPDATE_OF_NO_ROW || step == BeanStep.DELETE_OF_NO_ROW;
        return step.kind == BeanStep.Kind.READ && !(changesNoRow && database.product() == DatabaseProduct.POSTGRESQL);
    }

    private List<Integer> rows() throws SQLException {
        List<Integer> numbers = new ArrayList<>();
        try (ResultSet rows = observer.executeQuery("select n from invoice where n > 0 order by n")) {
            while (rows.next()) {
                numbers.add(rows.getInt(1));
            }
        }
        return numbers;
    }

    private void require(boolean rule, String violation) {
        if (!rule) {
            violations.add(violation);
        }
    }
}
