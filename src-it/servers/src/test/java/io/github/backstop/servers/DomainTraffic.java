// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Sends good messages until it is closed, behind one that keeps failing. */
final class DomainTraffic implements AutoCloseable {

    private static final String QUEUE = "ORDERS";

    private final Installation shop;
    private final List<String> sent = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> sending;

    DomainTraffic(Installation shop) throws SQLException {
        this.shop = shop;
        // PostgreSQL runs a deferred trigger while it prepares.
        shop.database().execute("""
                create function hold() returns trigger language plpgsql as
                    'begin perform pg_advisory_xact_lock(1); return null; end';
                create constraint trigger held after insert on invoice deferrable initially deferred
                    for each row when (new.body = 'interrupted') execute function hold()""");
        shop.queues().send(QUEUE, List.of("bad"));
        sending = thread.scheduleWithFixedDelay(() -> send("order " + sent.size()), 0, 500, TimeUnit.MILLISECONDS);
    }

    private void send(String text) {
        sent.add(text);
        shop.queues().send(QUEUE, List.of(text));
    }

    /** Kills the instance that gets a chosen message, once the database has prepared it. Returns its index. */
    int killAfterPrepare(List<ProcessHandle> instances) throws SQLException {
        ChaosDatabase database = shop.database();
        database.execute("select pg_advisory_lock(1)");
        send("interrupted");
        String held = "from pg_locks left join pg_stat_activity using (pid) where locktype = 'advisory' and objid = 1";
        String port = await().until(() -> database.query("select client_port " + held + " and not granted"),
                found -> !found.isEmpty()).get(0);
        ProcessHandle victim = instances.stream()
                .filter(one -> shop.run("lsof -nP -a -iTCP -p " + one.pid()).contains(":" + port + "->")).findFirst()
                .orElseThrow();
        shop.run("kill -STOP " + victim.pid());
        database.execute("select pg_advisory_unlock(1)");
        // The lock of a prepared transaction has no process.
        await().until(() -> !database.query("select 1 " + held + " and pid is null").isEmpty());
        victim.destroyForcibly();
        awaitProgress();
        assertThat(shop.rows()).doesNotContain("interrupted");
        assertThat(shop.queues().texts(QUEUE)).as("it is locked").doesNotContain("interrupted");
        return instances.indexOf(victim);
    }

    void awaitProgress() throws SQLException {
        int before = shop.rows().size();
        await().until(() -> shop.rows().size() > before + 2);
    }

    /** Ends the traffic. Each good message must have one row, and nothing may stay locked. */
    void assertAllBookedOnce() throws SQLException {
        assertThat(sending).as("the sender has not failed").isNotDone();
        close();
        await().untilAsserted(() -> {
            assertThat(shop.queues().texts(QUEUE)).containsExactly("bad");
            assertThat(shop.queues().depth(QUEUE)).isOne();
            assertThat(shop.database().inDoubt()).isEmpty();
        });
        assertThat(shop.rows()).containsExactlyInAnyOrderElementsOf(sent);
        assertThat(shop.queues().depth("ORDERS.BOQ")).isZero();
    }

    @Override
    public void close() {
        thread.shutdown();
        await().until(thread::isTerminated);
    }
}
