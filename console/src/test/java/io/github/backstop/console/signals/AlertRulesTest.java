// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.signals;

import static io.github.backstop.console.signals.WatchedPort.sample;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.WaitingRecovery;
import io.github.backstop.fleet.journal.Journal;
import io.github.backstop.fleet.journal.JournalStatus;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.QueueReport;
import io.github.backstop.fleet.ports.MessageCount;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.ports.QueueFigures;
import io.github.backstop.platform.recovery.PartialCommits;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.RefusedPorts;
import io.github.backstop.ra.xa.PendingBranch;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the shipped rules in promtool, which must be on the PATH, against what the metrics servlet really writes. */
@Tag("external")
class AlertRulesTest {

    private static final Path RULES = Path.of("../tools/distribution/src/dist/setup/prometheus/backstop-rules.yml");
    private static final Path RELEASED_RULES = Path.of("src/test/resources/prometheus/rules-1ec70a2e.yml");
    private static final Set<String> REQUESTED = Set.of("OPERATOR", "INITIAL_STATE", "CLOSED");
    private static final List<String> CAUSES =
            Stream.concat(Stream.of(StoppedBy.values()).map(StoppedBy::name), Stream.of("ADAPTER_STOPPED")).toList();

    @TempDir
    private Path directory;

    @Test
    void theRulesAreValidAndFireAndResolveOnTime() throws Exception {
        promtool("", "check", "rules", RULES.toString());
        promtool("", "test", "rules", "src/test/resources/prometheus/rules-test.yml");
    }

    @Test
    void whatCurlGetsPassesTheLinter() throws Exception {
        promtool(scrape(true), "check", "metrics");
    }

    @Test
    void aHealthyServerRaisesNothingAndAnIncidentRaisesEachAlert() throws Exception {
        Map<String, String> before = samples(scrape(false));
        StringBuilder test = new StringBuilder("rule_files: ['" + RULES.toAbsolutePath() + "']\n"
                + "tests:\n- interval: 1m\n  input_series:\n");
        samples(scrape(true)).forEach((series, value) -> test.append("  - {series: '%s', values: %s}\n".formatted(
                series, (before.getOrDefault(series, "_") + " ").repeat(10) + value + "+0x20")));
        test.append("""
                  promql_expr_test:
                  - {expr: ALERTS, eval_time: 9m}
                  - expr: count by (alertname, stopped_by) (ALERTS{alertstate="firing"})
                    eval_time: 18m
                    exp_samples:
                """);
        Stream.concat(CAUSES.stream().filter(cause -> !REQUESTED.contains(cause))
                .map(cause -> "PortStopped\",stopped_by=\"" + cause.toLowerCase(Locale.ROOT)),
                Stream.of("PortReconnecting", "PortPaused", "PortStalled", "BackoutQueueGrowing",
                        "DeadLetterQueueGrowing", "TransactionInDoubt", "DatabaseTransactionInDoubt",
                        "JournalLosingEntries", "JournalUnavailable", "RecoveryWaiting", "PartialCommit",
                        "PortMissing", "PortRefused", "MessagesNotFlowing", "MessagesFailing"))
                .forEach(alert -> test.append("    - {labels: '{alertname=\"Backstop" + alert + "\"}', value: 1}\n"));

        test.append("""
                    - {labels: '{alertname="BackstopMessagesWaitingLong"}', value: 2}
                  - expr: count by (alertname) (ALERTS{alertstate="firing",queue=~"B|D"})
                    eval_time: 28m
                    exp_samples: [{labels: '{alertname="BackstopFailedMessagesStay"}', value: 2}]
                """);
        promtool("", "test", "rules", Files.writeString(directory.resolve("test.yml"), test).toString());
    }

    /** The rules of 1ec70a2e read the series of each port, and expect one alert for a queue. */
    @Test
    void theReleasedRulesFireOnceForASharedQueue() throws Exception {
        Map<String, String> before = samples(scrape(false));
        StringBuilder test = new StringBuilder("rule_files: ['" + RELEASED_RULES.toAbsolutePath() + "']\n"
                + "tests:\n- interval: 1m\n  input_series:\n");
        samples(scrape(true)).forEach((series, value) -> test.append(
                "  - {series: '%s', values: %s %s}\n".formatted(series, before.getOrDefault(series, "_"), value)));
        test.append("""
                  promql_expr_test:
                  - expr: count by (queue) (ALERTS{alertname=~".*QueueGrowing"})
                    eval_time: 1m
                    exp_samples: [{labels: '{queue="B"}', value: 1}, {labels: '{queue="D"}', value: 1}]
                """);

        promtool("", "test", "rules", Files.writeString(directory.resolve("test.yml"), test).toString());
    }

    @Test
    void theRulesAndTheManualNameTheSeriesThatAreExposed() throws Exception {
        Set<String> exposed = names(scrape(true));

        assertThat(names(Files.readString(RULES))).isNotEmpty().isSubsetOf(exposed);
        assertThat(names(Files.readString(Path.of("../docs/reference/metrics.md")))).isEqualTo(exposed);
    }

    private static Set<String> names(String text) {
        return Pattern.compile("backstop_\\w+").matcher(text).results().map(MatchResult::group)
                .map(name -> name.replaceFirst("_seconds_(bucket|count|sum)$", "_seconds"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Map<String, String> samples(String scrape) {
        return scrape.lines().filter(line -> !line.startsWith("#")).map(line -> line.split(" (?=\\S+$)", 2))
                .collect(Collectors.toMap(sample -> sample[0], sample -> sample[1]));
    }

    private String scrape(boolean incident) throws Exception {
        MBeanServer server = MBeanServerFactory.newMBeanServer();
        for (String cause : CAUSES) {
            new FakePort(cause, incident ? "STOPPED" : "STARTED").with("StoppedBy", incident ? cause : "")
                    .with("Stops", Map.of(cause, incident ? 1L : 0L)).in(server);
        }
        new FakePort("busy", "STARTED").with("FailuresByCause", Map.of("a.B", 1L))
                .with("ProcessingTimes", Map.of("0.5", 1L, "+Inf", 2L)).in(server);
        new FakePort("partial", "STARTED").with("FailingCount", incident ? 30 : 0)
                .with("FirstMove", incident ? "2026-01-02T03:19:02Z" : "").in(server);
        new FakePort("starting", "STOPPED").in(server);
        new FakePort("stalled", "STARTED").with("Stalled", incident).in(server);
        (incident ? FakePort.paused("waiting") : new FakePort("waiting", "STARTED")).in(server);
        new FakePort("remote", incident ? "RECOVERING" : "STARTED").in(server);
        for (String port : List.of("refunds", "returns")) {
            WatchedPort.register(server, port, new WatchedPort.Sample("INPUT", port, port, "QM1", "QM1_a", 3,
                    (incident ? Instant.EPOCH : Instant.now()).toString()),
                    sample("BACKOUT", "B", incident ? 3000 : 0), sample("DEAD_LETTER", "D", incident ? 500 : 0));
        }
        server.registerMBean(new PendingTransactionsTest.Transactions(
                new PendingBranch("1", "COMMIT", "QM1", "", incident ? 400 : 1, "")),
                new ObjectName("io.github.backstop:type=Transactions,id=a"));
        new DatabaseBranches.Aged(incident ? 400 : 1).registerIn(server);
        try (Journal journal = Journal.inDirectory(Files.createTempDirectory(directory, "journal"), server)) {
            return Scrapes.of(new Ports(server), fleet(server, journal, incident),
                    incident ? new JournalStatus(true, false, "file", "disk full", "", 9, 4) : Scrapes.HEALTHY_JOURNAL);
        }
    }

    private static Fleet fleet(MBeanServer server, Journal journal, boolean incident) throws Exception {
        Fleet fleet = new Fleet(server, journal.database());
        new FakePort("hung", "STARTED").with("ActiveSessions", 1).in(server);
        if (incident) {
            WaitingRecovery.in(server);
            new PartialCommits(server).add(PartialCommits.REFUSED_COMMIT, Instant.now());
            new RefusedPorts(server).add(new RefusedPorts.Refusal("typo", "", "", "invalid"));
            fleet.known().queuesAre(Map.of("typo", new QueueReport(new QueueFigures(MessageCount.of(7),
                    MessageCount.UNKNOWN, MessageCount.UNKNOWN, Optional.empty(), "", 0), List.of(), List.of())));
            Stream.of(Instant.EPOCH, Instant.now())
                    .forEach(time -> fleet.flow().sample(fleet.view(), Duration.ofMinutes(1),
                            new Ports(fleet.mbeans()).readAt(time)));
        }
        fleet.known().refresh();
        return fleet;
    }

    private void promtool(String input, String... arguments) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(Stream.concat(Stream.of("promtool"), Stream.of(arguments)).toList())
                .redirectInput(Files.writeString(directory.resolve("input"), input).toFile())
                .redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
