// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.pages.port.PortRow;
import io.github.backstop.console.security.Caller;
import io.github.backstop.console.security.PortRoles;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.WaitingRecovery;
import io.github.backstop.fleet.journal.SharedPostgres;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.watch.ListedOrphans;
import io.github.backstop.fleet.watch.Watch;
import io.github.backstop.fleet.watch.WatchSettings;
import io.github.backstop.fleet.watch.WebhookReceiver;
import io.github.backstop.port.status.RefusedPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.management.ObjectName;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two servers that share a database and a webhook. Needs PostgreSQL's programs. */
@Tag("external")
@Tag("console")
class FleetWebhookTest {
    @RegisterExtension
    static final SharedPostgres POSTGRES = new SharedPostgres();

    private static final int AFTER_SECONDS = 30;

    private final WebhookReceiver chat = new WebhookReceiver();
    private final List<Watch> watches = new ArrayList<>();
    private Instant now = Instant.now();
    private boolean connected = true;
    private TestServer one;
    private TestServer two;
    private FakePort onOne;

    @BeforeEach
    void startTwoServers(@TempDir Path directory) throws Exception {
        one = TestServer.start("one", POSTGRES, directory);
        two = TestServer.start("two", POSTGRES, directory);
        onOne = one.deploy("orders", 1);
        two.deploy("orders", 1);
        two.deploy("invoices", 1);
        Stream.of(one, two).forEach(server -> watches.add(server.watch(chat.settings(AFTER_SECONDS))));
        awaitWhileLooking(() -> assertThat(one.overview()).contains("2 ports, all started", ">2 of 2<"));
    }

    @AfterEach
    void stopServers() {
        watches.forEach(Watch::close);
        one.close();
        two.close();
        chat.close();
    }

    private void cut(String server, boolean down) {
        POSTGRES.cut(server, down);
        connected = !down;
    }

    /**
     * Ten seconds pass for the servers' watches at each look. Servers hear of each other in real time, so a view that
     * is a moment old would count as half a minute old after three looks.
     */
    private void look() {
        for (TestServer server : List.of(one, two)) {
            new Ports(server.jmx).names().forEach(server.fleet.recentPorts()::changed);
        }
        await().until(() -> agree(one.fleet.view(), two.fleet.view()) || !connected);
        now = now.plusSeconds(10);
        watches.forEach(watch -> watch.runAt(now));
    }

    private static boolean agree(FleetView first, FleetView second) {
        return first.problem().isEmpty() && second.problem().isEmpty() && states(first).equals(states(second));
    }

    private static List<?> states(FleetView view) {
        return view.ports().stream().map(port -> List.of(port.name(), port.servers(), port.started(),
                port.figures().failing(), port.flows())).toList();
    }

    private void awaitWhileLooking(ThrowingRunnable assertion) {
        await().untilAsserted(() -> {
            look();
            assertion.run();
        });
    }

    private void awaitEvents(String... events) {
        awaitWhileLooking(() -> assertThat(chat.events()).containsExactly(events));
        IntStream.range(0, 5).forEach(more -> look());
        assertThat(chat.events()).containsExactly(events);
    }

    @Test
    void onlyTheServerWhoseRecoveryWaitsReportsThatAndItsEnd() throws Exception {
        ObjectName wait = WaitingRecovery.in(one.jmx);
        awaitEvents("recovery_waiting firing database shop on one");

        one.jmx.unregisterMBean(wait);
        awaitEvents("recovery_waiting firing database shop on one", "recovery_waiting resolved database shop on one");
    }

    @Test
    void aStopAndItsEndAreReportedOnceAndInOrderAlsoIfTheReceiverIsDown() {
        chat.status = 503;
        one.send("POST /ports/orders/stop-everywhere");
        awaitWhileLooking(() -> assertThat(chat.requests).hasPositiveValue());
        one.send("POST /ports/orders/start-everywhere");
        IntStream.range(0, 5).forEach(more -> look());
        chat.status = 200;
        POSTGRES.sql("update backstop_notification set tried_at = tried_at - interval '1 hour'");

        awaitEvents("stopped firing orders", "stopped resolved orders");
    }

    @Test
    void aNotificationThatTheReceiverRejectsHoldsUpNoOther() {
        chat.status = 422;
        one.send("POST /ports/orders/stop-everywhere");
        awaitWhileLooking(() -> assertThat(chat.requests).hasPositiveValue());
        chat.status = 200;
        one.send("POST /ports/orders/start-everywhere");

        awaitEvents("stopped resolved orders");
    }

    @Test
    void theSummaryTellsAPortThatRunsSomewhereFromOneThatRunsNowhere() {
        onOne.with("State", "STOPPED").with("StoppedBy", "OPERATOR");
        one.send("POST /ports/invoices/stop-everywhere");

        awaitWhileLooking(() ->
                assertThat(two.overview()).contains("2 ports: 1 stopped, 1 stopped on some servers"));
    }

    @Test
    void aPortThatOneServerDeliversIsNoStandby() {
        onOne.with("Condition", "STANDBY");

        awaitWhileLooking(() -> assertThat(two.send("GET /fleet/ports/orders")).contains("Standby"));
        assertThat(one.send("GET /fleet/ports") + two.send("GET /fleet/ports")).doesNotContain("Standby");
    }

    @Test
    void failingMessagesAreReportedOnceAndAgainWhenTheyHaveGrownSeveralfold() {
        String firing = "failing firing orders";
        onOne.with("Condition", "FAILING").with("FirstMove", "2026-01-02T03:19:02Z").with("FailingCount", 2);
        awaitEvents(firing);
        onOne.with("FailingCount", 7);
        awaitEvents(firing);
        onOne.with("FailingCount", 30);
        awaitEvents(firing, firing);
        onOne.with("FailingCount", 1);
        look();
        onOne.with("FailingCount", 30);
        awaitEvents(firing, firing);
        onOne.with("FailingCount", 2);
        awaitEvents(firing, firing);
        watches.remove(1).close(); // it would soon take the silent server for gone
        cut("one", true);
        awaitWhileLooking(() -> assertThat(one.fleet.view().problem()).isNotEmpty());
        onOne.with("FailingCount", 20);
        awaitEvents(firing, firing, firing);
        cut("one", false);
        awaitEvents(firing, firing, firing);
        onOne.with("Condition", "STARTED").with("FailingCount", 0);

        awaitEvents(firing, firing, firing, "failing resolved orders");
        assertThat(chat.accepted).extracting(body -> body.getInt("messages")).containsExactly(2, 30, 20, 0);
        assertThat(chat.accepted.get(1).getString("text"))
                .startsWith("Port orders")
                .contains(": 30 messages keep failing. ", ". The earliest move is at 2026-01-02 03:19:02 UTC.");
    }

    @Test
    void messagesThatAreCountedAnewAfterARestartGiveNoAllClear() {
        onOne.with("Condition", "FAILING").with("FailingCount", 2);
        awaitEvents("failing firing orders");
        onOne.with("Condition", "STARTED").with("FailingCount", 0);
        IntStream.range(0, 14).forEach(more -> look());
        onOne.with("Condition", "FAILING").with("FailingCount", 2);

        awaitEvents("failing firing orders");
    }

    @Test
    void failingMessagesHideNoRefusal() throws Exception {
        one.deploy("refunds", 1).with("Condition", "FAILING").with("FailingCount", 2);
        new RefusedPorts(two.jmx).add(new RefusedPorts.Refusal("refunds", "", "", "invalid"));

        awaitWhileLooking(() -> assertThat(List.of(one.overview(), one.send("GET /fleet/ports")))
                .allSatisfy(view -> assertThat(view).contains("Failing", "Refused on two")));
    }

    @Test
    void shortPausesThatKeepRecurringAreOneOutage() {
        for (int i = 0; i < 12; i++) {
            onOne.with("Paused", i % 2 == 1).with("State", i % 2 == 1 ? "RECOVERING" : "STARTED");
            look();
        }

        assertThat(chat.events()).containsExactly("paused firing orders");
    }

    @Test
    void anotherServerNamesTheOneThatPausedAndWaitsForItsCommit() {
        watches.remove(0).close();
        watches.add(one.watch(new WatchSettings(Duration.ofSeconds(45), Optional.empty(), Duration.ZERO, "")));
        onOne.with("Paused", true).with("State", "RECOVERING");
        awaitEvents("paused firing orders");
        assertThat(chat.accepted.get(0).getString("text")).contains("on server one (1 of 2 servers)");

        onOne.with("Paused", false).with("State", "STARTED");
        awaitWhileLooking(() -> assertThat(two.fleet.view().ports()).allMatch(FleetPort::flows));
        awaitEvents("paused firing orders");
        onOne.with("Committed", 2L);

        awaitEvents("paused firing orders", "paused resolved orders");
    }

    @Test
    void shortPausesAMinuteApartAreReportedToo() {
        for (int i = 0; i < 9; i++) {
            onOne.with("Paused", i % 7 < 2).with("State", i % 7 < 2 ? "RECOVERING" : "STARTED");
            look();
        }

        assertThat(chat.events()).containsExactly("paused firing orders");
    }

    @Test
    void checksForAnOutageDoNotHideFailingMessages() {
        for (int i = 0; i < 9; i++) {
            onOne.with("State", i % 3 == 1 ? "RECOVERING" : "STARTED").with("FailingCount", i % 3 == 0 ? 9 : 0);
            look();
        }

        assertThat(chat.events()).containsExactly("failing firing orders");
    }

    @Test
    void aRestartThatEndsInTimeIsNotReported() {
        one.send("POST /ports/orders/stop-everywhere");
        look();
        one.send("POST /ports/orders/start-everywhere");
        awaitWhileLooking(() ->
                assertThat(two.fleet.view().ports()).allMatch(port -> port.started() == port.servers()));

        awaitEvents();
    }

    @Test
    void theRowOfADeadServersPortStaysAndTheOthersCountTheServer() throws Exception {
        crashTwo();
        POSTGRES.sql("update backstop_server set seen_at = seen_at - interval '1 minute' where name = 'two'");

        awaitEvents("missing firing invoices", "server_gone firing two");
        assertThat(one.overview()).containsSubsequence("<tbody>", "invoices", "Missing", ">0 of 1<", "orders",
                ">1 of 2<");
        assertThat(one.page("invoices")).contains("No server runs this port", ">Gone<");
        assertThat(one.page("orders")).containsSubsequence("Start two again", "Retire it on the others");
        assertThat(one.overview(new Caller("paula", new PortRoles(List.of(), List.of("invoices")))).rows())
                .extracting(PortRow::state).containsExactly("Missing");

        cut("two", false);
        awaitEvents("missing firing invoices", "server_gone firing two", "missing resolved invoices",
                "server_gone resolved two");
    }

    @Test
    void aServersSilenceCountsOnlyWhileTheJournalAnswersAndEndsWhenItIsForgotten() {
        watches.remove(1).close();
        Stream.of("one", "two").forEach(server -> cut(server, true));
        await().until(() -> Stream.of(one, two).noneMatch(server -> server.fleet.view().problem().isEmpty()));
        POSTGRES.sql("update backstop_server set seen_at = seen_at - interval '1 hour'");
        IntStream.range(0, 10).forEach(more -> look());
        POSTGRES.cut("one", false);
        await().until(() -> one.fleet.view().problem().isEmpty());
        IntStream.range(0, 6).forEach(more -> look());
        assertThat(chat.events()).noneMatch(event -> event.startsWith("server_gone"));

        awaitWhileLooking(() -> assertThat(chat.events()).contains("server_gone firing two"));
        POSTGRES.sql("update backstop_server set seen_at = seen_at - interval '1 day' where name = 'two'");
        awaitWhileLooking(() -> assertThat(chat.events()).contains("server_gone resolved two"));
    }

    /** Spring Boot names no console, and a release before 0.6.0 tells nothing. */
    @ParameterizedTest
    @ValueSource(strings = {"0.9.0", "", Releases.NONE})
    void retiringAGoneServersLastPortEndsItInEveryView(String console) throws Exception {
        boolean xa = !console.equals(Releases.NONE);
        crashTwo();
        POSTGRES.sql("update backstop_server set console = '" + console + "', seen_at = seen_at - interval '1 minute' "
                + "where name = 'two'");
        awaitEvents("missing firing invoices", "server_gone firing two");
        one.send("POST /retire-port?port=invoices");
        awaitEvents("missing firing invoices", "server_gone firing two", "missing resolved invoices");
        assertThat(List.of(chat.accepted.get(1).getString("text"), one.overview(), one.page("orders"), one.checkPage()))
                .allMatch(view -> view.contains("two is gone") && view.contains("stay locked") == xa);

        one.send("POST /retire-port?port=orders");

        awaitWhileLooking(() -> assertThat(chat.events()).endsWith("server_gone resolved two"));
        assertThat(chat.accepted.get(3).getString("text")).contains("no longer watched")
                .matches(text -> text.contains("may stay locked") == xa);
        assertThat(List.of(one.overview(), one.page("orders"), one.checkPage(), one.send("GET /fleet/servers")))
                .allSatisfy(view -> assertThat(view).doesNotContain("is gone", "1 gone", "Gone", "GONE"));
    }

    @Test
    void aGoneServerWithoutPortsStaysGone() {
        crashTwo();
        POSTGRES.sql("delete from backstop_known_port where server = 'two'; delete from backstop_port where server in "
                + "(select id from backstop_server where name = 'two'); "
                + "update backstop_server set seen_at = seen_at - interval '1 minute' where name = 'two'");
        awaitWhileLooking(() -> assertThat(chat.events()).contains("server_gone firing two"));

        one.send("POST /retire-port?port=orders");

        assertThat(one.journal.database().transaction(FleetRows::servers)).extracting(FleetServer::name)
                .containsExactly("one", "two");
    }

    private void crashTwo() {
        watches.remove(1).close();
        cut("two", true);
        await().until(() -> !two.fleet.view().problem().isEmpty());
    }

    @Test
    void branchesThatRecoveryHasLeftAreOnEveryServersOverview() throws Exception {
        ListedOrphans adapter = ListedOrphans.in(one.jmx, "FOUND QM1");
        awaitEvents("orphaned_branches firing queue manager QM1 on one");
        await().untilAsserted(() -> assertThat(List.of(one.overview(), two.overview())).allSatisfy(page ->
                assertThat(page).contains("On server one, recovery", "Settle them before any restart")));

        adapter.listings = "EMPTY QM1";

        await().untilAsserted(() -> assertThat(one.overview() + two.overview()).doesNotContain("any restart"));
    }

    @Test
    void aServerThatStopsInOrderIsNotGone() {
        watches.remove(1).close();
        two.fleet.close();
        connected = false;

        awaitEvents("missing firing invoices");
    }

    @Test
    void withoutTheDatabaseAServerReportsItsOwnPauseAndTheEndIsReportedOnce() {
        cut("one", true);
        awaitWhileLooking(() -> assertThat(one.fleet.view().problem()).isNotEmpty());
        onOne.with("Paused", true).with("State", "RECOVERING");
        awaitEvents("paused firing orders");

        cut("one", false);
        awaitWhileLooking(() -> assertThat(two.overview()).contains("Paused"));
        awaitEvents("paused firing orders");
        onOne.with("Paused", false).with("State", "STARTED");
        awaitEvents("paused firing orders");
        onOne.with("Committed", 2L);

        awaitEvents("paused firing orders", "paused resolved orders");
    }
}
