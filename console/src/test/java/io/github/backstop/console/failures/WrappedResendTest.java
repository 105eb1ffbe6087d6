// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.console.failures.service.FailureServices;
import io.github.backstop.fleet.journal.HistoryQuery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalEntry;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.fleet.queues.Action;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.FailureCause;
import io.github.backstop.port.journal.JournalRecorder;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.MessageFailure;
import io.github.backstop.port.management.OpenMessage;
import io.github.backstop.port.management.OpenMessageContent;
import io.github.backstop.port.management.OpenSetting;
import io.github.backstop.port.management.ScannedRow;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Behind a wrapped adapter a resent message is a copy with a new id, so only the port's counters tell its fate. */
class WrappedResendTest {

    /** @param restart when a port that shows a stop starts again by itself; empty for a started one */
    @ParameterizedTest
    @CsvSource({"0, DONE, 30, 30, ''", "30, STOPPED, 5, 10, ''",
        "1, DONE, 30, 30, 2001-01-01T00:00:00Z", "1, STOPPED, 1, 10, 2999-01-01T00:00:00Z"})
    void theJobReadsTheOutcomesFromTheCounters(int failing, JobState end, int leastDone, int mostDone,
            String restart, @TempDir Path directory) throws Exception {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        jmx.registerMBean(mbeanOf(new WrappedPort(failing, restart)),
                new ObjectName("io.github.backstop:type=ListenerPort,name=\"LP\""));
        try (Journal journal = Journal.inDirectory(directory, jmx);
                FailureServices services = new FailureServices(jmx, journal, directory, Instant::now)) {
            String id = services.jobs().start(Incident.resendTo("LP", Incident.EVERYTHING),
                    Incident.OPERATOR).id();

            JobStatus job = await().until(() -> services.jobs().status(id),
                    status -> status.state() != JobState.RUNNING && status.waiting() == 0);

            assertThat(job.state()).isEqualTo(end);
            assertThat(job.done()).isBetween(leastDone, mostDone);
            assertThat(job.failedAgain()).isEqualTo(Math.min(failing, job.done()));
        }
    }

    @Test
    void onlyAPermanentDeletePasses(@TempDir Path directory) throws Exception {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        WrappedPort port = new WrappedPort(0, "");
        jmx.registerMBean(mbeanOf(port),
                new ObjectName("io.github.backstop:type=ListenerPort,name=\"LP\""));
        try (Journal journal = Journal.inDirectory(directory, jmx);
                FailureServices services = new FailureServices(jmx, journal, directory, Instant::now)) {
            BulkJobs jobs = services.jobs();
            JobRequest all = Incident.request(Action.DELETE, Incident.EVERYTHING, "");
            assertThatThrownBy(() -> jobs.start(all, Incident.OPERATOR)).hasMessageContaining("wrapped adapter");
            assertThatThrownBy(() -> jobs.deleteOfPort("LP", "BACKOUT", "ID:100", false, Incident.OPERATOR))
                    .isInstanceOf(NoTrashException.class);
            assertThat(port.backedOut).hasSize(30);

            jobs.deleteOfPort("LP", "BACKOUT", "ID:100", true, Incident.OPERATOR);
            assertThat(port.backedOut).hasSize(29).doesNotContain("ID:100");
            jobs.start(all.withPermanently(true), Incident.OPERATOR);
            await().until(port.backedOut::isEmpty);
        }
    }

    @Test
    void theListFollowsReplacementsOfAllPriorities(@TempDir Path directory) throws Exception {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        WrappedPort port = new WrappedPort(0, "");
        jmx.registerMBean(mbeanOf(port),
                new ObjectName("io.github.backstop:type=ListenerPort,name=\"LP\""));
        Random random = new Random(1);
        Instant now = Instant.now();
        try (Journal journal = Journal.inDirectory(directory, jmx);
                FailureServices services = new FailureServices(jmx, journal, directory, () -> now)) {
            for (int round = 0; round < 40; round++) {
                port.backedOut.remove(random.nextInt(port.backedOut.size()));
                port.backedOut.add(random.nextInt(port.backedOut.size()), "ID:" + (20 + round) + random.nextInt(10));
                port.backedOut.sort(Comparator.comparing(WrappedPort::priority).reversed());

                services.messages().refresh();

                assertThat(services.messages().page(MessageQuery.ALL, "", 100, Incident.OPERATOR).messages())
                        .extracting(FailedMessage::messageId).containsExactlyInAnyOrderElementsOf(port.backedOut);
            }
        }
    }

    @Test
    void aCopyHasTheHistoryOfTheMessageThatFailed(@TempDir Path directory) throws Exception {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        WrappedPort port = new WrappedPort(0, "");
        port.firstIds.put("ID:100", "ID:7");
        jmx.registerMBean(mbeanOf(port),
                new ObjectName("io.github.backstop:type=ListenerPort,name=\"LP\""));
        new JournalRecorder(() -> jmx).failed("LP", "ORDERS", "shop.OrderBean",
                new FailedDelivery("ID:7", 1, FailureCause.of(new IllegalStateException("sold out")), Instant.now()));
        try (Journal journal = Journal.inDirectory(directory, jmx);
                FailureServices services = new FailureServices(jmx, journal, directory, Instant::now)) {
            await().until(journal::flush);
            services.messages().refresh();
            services.jobs().deleteOfPort("LP", "BACKOUT", "ID:100", true, Incident.OPERATOR);

            assertThat(List.of("ID:7", "ID:100")).allSatisfy(id ->
                    assertThat(journal.history(HistoryQuery.latest(10).messageId(id))).extracting(JournalEntry::kind)
                            .containsExactly(JournalEntry.Kind.ACTION, JournalEntry.Kind.MOVE,
                                    JournalEntry.Kind.FAILURE));
        }
    }

    @Test
    void anEarlierIdFindsAMessageThatWasResentAndMovedAgain(@TempDir Path directory) throws Exception {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        WrappedPort port = new WrappedPort(0, "");
        port.firstIds.put("ID:100", "ID:9");
        jmx.registerMBean(mbeanOf(port),
                new ObjectName("io.github.backstop:type=ListenerPort,name=\"LP\""));
        JournalRecorder recorder = new JournalRecorder(() -> jmx);
        recorder.copied("LP", "ID:7", "ID:8");
        recorder.copied("LP", "ID:8", "ID:9");
        recorder.failed("LP", "ORDERS", "shop.OrderBean",
                new FailedDelivery("ID:9", 1, FailureCause.of(new IllegalStateException("sold out")), Instant.now()));
        try (Journal journal = Journal.inDirectory(directory, jmx);
                TestServer console = new TestServer(jmx, journal, directory)) {
            await().until(journal::flush);

            assertThat(List.of("ID:7", "ID:8")).allSatisfy(id -> assertThat(ScatteredOrder.hits(ScatteredOrder
                    .search(console, "", id, Incident.OPERATOR))).filteredOn(hit -> hit.queue().equals("BOQ"))
                    .extracting(SearchHit::id).containsExactly("ID:100"));
        }
    }

    @Test
    void withoutTheJournalASearchForAnIdSaysThatItCannotFollowAResend(@TempDir Path directory) throws Exception {
        Properties disabled = new Properties();
        disabled.putAll(Map.of("backstop.journal.enabled", "false", "backstop.journal.directory",
                directory.toString()));
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        jmx.registerMBean(mbeanOf(new WrappedPort(0, "")),
                new ObjectName("io.github.backstop:type=ListenerPort,name=\"LP\""));
        try (Journal journal = Journal.start(disabled, jmx);
                TestServer console = new TestServer(jmx, journal, directory)) {
            assertThat(List.of("ID:7", "NO-ID:7-0")).allSatisfy(id -> assertThat(ScatteredOrder
                    .search(console, "", id, Incident.OPERATOR).unread()).anyMatch(gap -> gap.contains("resent")));
            assertThat(ScatteredOrder.search(console, "", "ORD-7", Incident.OPERATOR).unread())
                    .noneMatch(gap -> gap.contains("resent"));
        }
    }

    /** What the port does not have fails, as a getter may. */
    private static StandardMBean mbeanOf(WrappedPort port) {
        ListenerPortMXBean whole = (ListenerPortMXBean) Proxy.newProxyInstance(WrappedPort.class.getClassLoader(),
                new Class<?>[] {ListenerPortMXBean.class}, (self, method, arguments) -> {
                    try {
                        return WrappedPort.class.getMethod(method.getName(), method.getParameterTypes())
                                .invoke(port, arguments);
                    } catch (NoSuchMethodException e) {
                        throw new IllegalStateException("the test's port lacks " + method.getName(), e);
                    }
                });
        return new StandardMBean(whole, ListenerPortMXBean.class, true);
    }

    /** Has 30 backed-out messages, and processes each resent one at once. */
    static final class WrappedPort {
        private final List<String> backedOut =
                new CopyOnWriteArrayList<>(IntStream.range(0, 30).mapToObj(i -> "ID:" + (100 + i)).toList());
        private final Map<String, String> firstIds = new HashMap<>();
        private final int failing;
        private final String restart;

        WrappedPort(int failing, String restart) {
            this.failing = failing;
            this.restart = restart;
        }

        public String getName() {
            return "LP";
        }

        public Map<String, String> getStatus() {
            return Map.of("state", getState());
        }

        public String getState() {
            return restart.isEmpty() ? "STARTED" : "STOPPED";
        }

        public String getNextAttempt() {
            return restart;
        }

        public String getDestination() {
            return "ORDERS";
        }

        public long getCommitted() {
            return Math.max(0, 30 - backedOut.size() - failing);
        }

        public long getRolledBack() {
            return Math.min(30 - backedOut.size(), failing);
        }

        public long getMoved() {
            return getRolledBack();
        }

        public int getActiveSessions() {
            return 0;
        }

        public List<OpenSetting> getSettingsInForce() {
            return List.of(new OpenSetting("backoutRequeueQueue", "BOQ", "admin object", "", ""));
        }

        public MessageFailure getFailure(String messageId) {
            return null;
        }

        public List<ScannedRow> scanMessages(String place, List<String> texts) {
            return backedOut.stream().map(id -> new ScannedRow(id, "", "text", "ORDERS",
                    Map.of("JMSPriority", priority(id), "backstop_messageId", firstIds.getOrDefault(id, id)), true,
                    List.of())).toList();
        }

        static String priority(String id) {
            return id.substring(id.length() - 1);
        }

        public OpenMessageContent readMessage(String place, String messageId, int longestBody) {
            OpenMessage message = new OpenMessage(messageId, 0, "", 4, true, -1, "text", "ORDERS");
            return backedOut.contains(messageId) ? new OpenMessageContent(message, Map.of(), "", true, true) : null;
        }

        public String resendMessage(String place, String messageId, String failedOn, String operator) {
            return handleMessage("resend", place, messageId, operator);
        }

        public String handleMessage(String verb, String place, String messageId, String operator) {
            backedOut.remove(messageId);
            return "";
        }
    }
}
