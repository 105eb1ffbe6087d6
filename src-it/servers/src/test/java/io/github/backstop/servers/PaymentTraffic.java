// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.PaymentBean;
import io.github.backstop.servers.booking.PaymentTimer;
import io.github.backstop.servers.booking.Payments;
import io.github.backstop.testing.network.Relay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Gives an installation {@link Payments}, a second database and a relay to each resource, and keeps the ledger. */
final class PaymentTraffic implements AutoCloseable {
    static final String DATABASE_AWAITED = "BSTP2816W";
    static final String QUEUE_MANAGER_AWAITED = "BSTP0441W";

    final Relay toQueueManager;
    final Relay toAudit;
    private final SlowCommits toShop;
    private final Installation shop;
    private final ChaosDatabase audit = new ChaosDatabase();
    private final List<String> expected = new CopyOnWriteArrayList<>();
    private final List<String> bookedDuringRecovery = new ArrayList<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private Future<?> sending;
    private String atStart;
    private List<String> interrupted;

    PaymentTraffic(Installation shop) throws IOException, SQLException {
        this.shop = shop;
        toQueueManager = shop.relayToQueueManager();
        toAudit = new Relay(audit.port());
        toShop = new SlowCommits(shop.database().port());
        audit.execute("create user shop; create table seen (body text); grant all on seen to shop");
        shop.database().execute("create table payment (body text); grant all on payment to shop");
        shop.queues().mqsc("""
                DEFINE QLOCAL(REPLIES) MAXDEPTH(100000)
                SET AUTHREC PROFILE('REPLIES') OBJTYPE(QUEUE) PRINCIPAL('orders') AUTHADD(PUT,INQ)""");
        shop.change("setup/production/settings.sh", "=" + shop.database().port(), "=" + toShop.port());
        shop.change("setup/production/payara.asadmin", "maximumSessions=1", "maximumSessions=8");
        Path pools = shop.file("setup/production/postgresql.asadmin");
        Files.writeString(pools, ChaosSetup.withAudit(Files.readString(pools), toAudit.port()));
        new Archive().classes("", Payments.class, PaymentBean.class, PaymentTimer.class)
                .write(shop.file("deploy/sample.jar"));
    }

    private void send(String text) {
        expected.add(text);
        shop.queues().send("ORDERS", List.of(text));
    }

    /** Has the singleton book the text at the next start. */
    void bookAtStart(String text) {
        expected.add(text);
        atStart = text;
        shop.site().write(text, Payments.AT_START);
    }

    /** Waits for the singleton's row, and then for one of the timer. */
    void awaitSingletonAndTimer() throws SQLException {
        await().atMost(ServerProcess.LONGEST_START).until(() -> shop.rows().contains(atStart));
        List<String> before = shop.rows();
        await().until(() -> shop.rows().stream().anyMatch(row -> row.startsWith("timer") && !before.contains(row)));
    }

    /** Uses both databases, and kills the server at a later commit. From then on, messages keep arriving. */
    void killAtCommit(ProductionPayara server) throws SQLException {
        String audited = "audited " + expected.size();
        send(audited);
        await().until(() -> audit.query("select body from seen").contains(audited) && shop.rows().contains(audited));
        toShop.hold(SlowCommits.COMMIT);
        sending = thread.scheduleWithFixedDelay(() -> send("order " + expected.size()), 0, 1, TimeUnit.SECONDS);
        await().until(toShop::isHolding);
        server.kill();
        toShop.cut();
        toShop.release();
        interrupted = shop.database().inDoubt();
        assertThat(interrupted).isNotEmpty();
    }

    /** Kills the server when the ledger is exact and no branch is prepared, and sends a message for its next start. */
    void killWhenIdle(ProductionPayara server) throws Exception {
        shop.site().write("", Payments.END_TIMER);
        await().until(() -> Files.notExists(shop.file(Payments.END_TIMER)));
        assertExactLedger();
        server.kill();
        send("order " + expected.size());
    }

    /** Notes what commits meanwhile. That fails the test only after the ledger, which shows the harm. */
    void letRecoveryWait(Duration time) throws SQLException {
        List<String> before = shop.rows();
        await().pollInterval(Duration.ofSeconds(1)).during(time).atMost(time.multipliedBy(3))
                .until(() -> shop.database().inDoubt().containsAll(interrupted));
        shop.rows().stream().filter(row -> !before.contains(row)).forEach(bookedDuringRecovery::add);
    }

    /** Of the next transactions, one stays in the bean, one at its prepare and one at its commit. */
    void delayThreeTransactions() {
        shop.site().write("", Payments.SLOW);
        toShop.hold(SlowCommits.PREPARE, SlowCommits.COMMIT);
    }

    /** Lets them go when recovery has finished the crash's branches. */
    void releaseThemAfterRecovery() throws IOException {
        await("recovery").untilAsserted(() ->
                assertThat(shop.database().inDoubt()).doesNotContainAnyElementsOf(interrupted));
        await().until(toShop::isHolding);
        toShop.release();
        Files.delete(shop.file(Payments.SLOW));
    }

    /** Ends the messages. Each of them, and each of the timer's transactions, must have taken effect once. */
    void assertExactLedger() throws Exception {
        if (sending != null && !sending.isCancelled()) {
            assertThat(thread.submit(() -> sending.cancel(false)).get()).as("the sender has not failed").isTrue();
        }
        await().pollInterval(Duration.ofMillis(700)).untilAsserted(() -> {
            assertThat(shop.queues().depth("ORDERS")).as("orders left").isZero();
            assertThat(shop.database().inDoubt()).isEmpty();
            List<String> replies = shop.queues().texts("REPLIES");
            assertThat(replies).doesNotHaveDuplicates().hasSize(shop.queues().depth("REPLIES"))
                    .filteredOn(text -> !text.startsWith("timer")).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(shop.rows()).as("invoices").containsExactlyInAnyOrderElementsOf(replies);
            assertThat(shop.database().query("select body from payment")).as("payments")
                    .containsExactlyInAnyOrderElementsOf(replies);
        });
        assertThat(audit.query("select body from seen"))
                .containsExactlyElementsOf(expected.stream().filter(text -> text.startsWith("audited")).toList());
        assertThat(bookedDuringRecovery).as("committed while recovery waited").isEmpty();
    }

    @Override
    public void close() throws IOException, SQLException {
        try (audit; toAudit; toShop; toQueueManager) {
            thread.shutdown();
            await().until(thread::isTerminated);
        }
    }
}
