// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.released;

import static org.awaitility.Awaitility.await;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.WaitingRecovery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.watch.ListedOrphans;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WebhookReceiver;
import io.github.backstop.platform.recovery.PartialCommits;
import io.github.backstop.port.status.RefusedPorts;
import io.github.backstop.testing.Waits;
import jakarta.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;

/** Records what the code on the class path sends to a webhook: {@code WebhookRecorder webhook.jsonl}. */
public final class WebhookRecorder {
    private static final int TROUBLES = 9;

    private WebhookRecorder() { }

    public static void main(String[] arguments) throws Exception {
        Waits.setDefaults();
        Files.write(Path.of(arguments[0]),
                notifications(Files.createTempDirectory("recording")).stream().map(JsonObject::toString).toList());
    }

    /** Lets each kind of trouble begin and end. */
    static List<JsonObject> notifications(Path directory) throws Exception {
        List<JsonObject> all = new ArrayList<>(ofOneServer(directory));
        all.addAll(ofFleet(Files.createDirectory(directory.resolve("fleet"))));
        return all;
    }

    private static List<JsonObject> ofFleet(Path directory) throws Exception {
        SharedPostgres postgres = new SharedPostgres();
        postgres.beforeAll(null);
        postgres.beforeEach(null);
        try (TestServer server = TestServer.start("one", postgres, directory);
                WebhookReceiver chat = new WebhookReceiver(); Watch watch = server.watch(chat.settings(0))) {
            postgres.sql("insert into backstop_server (id, name, seen_at) "
                    + "values ('2', 'two', now() - interval '1 hour')");
            awaitNotifications(watch, chat, 1, Duration.ofSeconds(10));
            postgres.sql("update backstop_server set seen_at = now() + interval '1 hour' where name = 'two'");
            awaitNotifications(watch, chat, 2, Duration.ofMinutes(1));
            return chat.accepted;
        } finally {
            postgres.afterEach(null);
            postgres.afterAll(null);
        }
    }

    private static List<JsonObject> ofOneServer(Path directory) throws Exception {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        FakePort stopped = FakePort.full("shop/Order Bean").watching("BACKOUT", "BOQ", 5, -1, "").in(jmx);
        FakePort paused = FakePort.paused("LP.REFUNDS").in(jmx);
        FakePort stalled = new FakePort("LP.RETURNS", "STARTED").with("Stalled", true).in(jmx);
        FakePort failing = new FakePort("LP.CLAIMS", "STARTED").with("Condition", "FAILING").with("FailingCount", 1)
                .with("FirstMove", "2026-01-02T03:19:02Z").with("FailingCause", "shop.NoStock: sold out")
                .watching("INPUT", "CLAIMS", 8, 10, "").in(jmx);
        new RefusedPorts(jmx).add(new RefusedPorts.Refusal("LP.INVOICES", "InvoiceBean", "INVOICES", "no such queue"));
        ObjectName recovery = WaitingRecovery.in(jmx);
        ListedOrphans orphans = ListedOrphans.in(jmx, "FOUND QM1");
        try (TestServer server = new TestServer(jmx, Journal.inDirectory(directory, jmx), directory);
                WebhookReceiver chat = new WebhookReceiver(); Watch watch = server.watch(chat.settings(0))) {
            await().until(server.journal::flush);
            awaitNotifications(watch, chat, TROUBLES, Duration.ZERO);
            stopped.with("State", "STARTED").with("StoppedBy", "").watching("BACKOUT", "BOQ", 0, -1, "");
            paused.with("State", "STARTED").with("Paused", false);
            stalled.with("Stalled", false);
            failing.with("Condition", "STARTED").with("FailingCount", 0).with("FirstMove", "").with("FailingCause", "")
                    .watching("INPUT", "CLAIMS", 0, 10, "");
            new FakePort("LP.INVOICES", "STARTED").in(jmx);
            jmx.unregisterMBean(recovery);
            orphans.listings = "EMPTY QM1";
            // The end of failing messages is reported only after minutes.
            awaitNotifications(watch, chat, 2 * TROUBLES, Duration.ofMinutes(1));
            new PartialCommits(jmx).add("BSTP5002E", Instant.now()); // it has no end
            awaitNotifications(watch, chat, 2 * TROUBLES + 1, Duration.ZERO);
            return chat.accepted;
        }
    }

    private static void awaitNotifications(Watch watch, WebhookReceiver chat, int count, Duration step) {
        AtomicInteger steps = new AtomicInteger();
        await().until(() -> {
            watch.runAt(Instant.now().plus(step.multipliedBy(steps.getAndIncrement())));
            return chat.events();
        }, events -> events.size() >= count);
    }
}
