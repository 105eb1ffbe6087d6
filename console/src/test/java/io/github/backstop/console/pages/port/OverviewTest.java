// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.pages.port;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.failures.FailureOverview;
import io.github.backstop.console.failures.Freshness;
import io.github.backstop.console.failures.Requester;
import io.github.backstop.console.pages.html.Link;
import io.github.backstop.console.pages.html.Templates;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.testing.FakePort;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.journal.JournalStatus;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.ports.PendingTransactions;
import io.github.backstop.fleet.ports.PortActivity;
import io.github.backstop.fleet.ports.PortSignals;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.fleet.ports.QueueSignal;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.junit.jupiter.api.Test;

class OverviewTest {

    private static final JournalStatus RECORDING = new JournalStatus(true, true, "h2", "", "", 0, 0);

    private final MBeanServer server = MBeanServerFactory.newMBeanServer();
    private final Ports ports = new Ports(server);

    @Test
    void unwantedStopsComeFirstThenFailedMessagesAndEveryColumnSorts() throws Exception {
        List<PortRow> rows = List.of(row("a", "", 900, 0), row("b", "OPERATOR", 0, 0), row("c", "", 0, 5),
                row("d", "", 0, 3000), row("e", "POISON", 1, 0), row("f", "POISON", 800, 0));

        assertThat(sorted(rows, "state", false)).isEqualTo("fedcba");
        assertThat(sorted(rows, "name", false)).isEqualTo("abcdef");
        assertThat(sorted(rows, "name", true)).isEqualTo("fedcba");
        assertThat(sorted(rows, "waiting", false)).isEqualTo("afebcd");
        assertThat(sorted(rows, "backedOut", false)).isEqualTo("dcabef");
        assertThat(sorted(rows, "oldest", false)).isEqualTo("dafceb");
    }

    @Test
    void aFailingPortRanksAboveBackedOutMessagesAndNamesItsCause() throws Exception {
        new FakePort("b", "STARTED").with("Condition", "FAILING").with("FailingCount", 17)
                .with("FailingCause", "shop.NoStock: <b>sold out").with("FirstMove", "2026-01-02T03:19:02Z").in(server);
        PortRow failing = row("b", 17, 0);

        assertThat(sorted(List.of(row("a", "", 0, 3000), failing, row("c", "POISON", 1, 0)), "state", false))
                .isEqualTo("cba");
        assertThat(html(failing, RECORDING, List.of()))
                .contains("NoStock: &lt;b&gt;sold out", "<time datetime=\"2026-01-02T03:19:02Z\"");
    }

    @Test
    void aRunningPortWithFailedMessagesIsNotGreenAndAnUnknownCountIsNotZero() throws Exception {
        assertThat(html(row("a", "", 0, 3000), RECORDING, List.of()))
                .contains("badge warn", ">3,000</a>", "aria-label=\"Not known\"")
                .doesNotContainIgnoringCase("journal", "in doubt");
    }

    @Test
    void tellsOfDroppedEntriesAndTransactionsInDoubt() throws Exception {
        assertThat(html(row("a", "POISON", 1, 0), new JournalStatus(true, false, "h2", "disk full", "", 0, 1234),
                List.of(new PendingTransactions.Branch("1:0a:01", "COMMIT", 90, "COMMIT pending for 90 s", ""))))
                .contains("<title>1 stopped, 2 in doubt", "Journal entries dropped: 1,234", "disk full",
                        "2 transactions in doubt", "1:0a:01", "COMMIT pending for 90 s");
    }

    @Test
    void saysBesideItsHeadingThatItReadsTheQueues() throws Exception {
        assertThat(html(row("a", "POISON", 1, 0), RECORDING, List.of())).containsOnlyOnce("Reading the queues")
                .containsPattern("(?s)</h1>((?!</div>).)*Reading the queues");
    }

    @Test
    void theChartShowsOneFailureAmongThousandsOfCommits() {
        assertThat(ActivityChart.of(List.of(new PortActivity.Interval(Instant.EPOCH, 5000, 0),
                new PortActivity.Interval(Instant.EPOCH, 2500, 1)))).isEqualTo(new ActivityChart(
                "M116 20v-20h2v20zM118 18v-10h2v10z", "M118 20v-2h2v2z", "7,500 commits, 1 failure"));
    }

    private PortRow row(String name, String stoppedBy, int waiting, int backedOut) throws Exception {
        new FakePort(name, stoppedBy.isEmpty() ? "STARTED" : "STOPPED").with("StoppedBy", stoppedBy).in(server);
        return row(name, waiting, backedOut);
    }

    private PortRow row(String name, int waiting, int backedOut) {
        PortSignals port = new PortSignals(ports.view(name), Map.of(), Map.of(), null,
                List.of(queue("INPUT", waiting), queue("BACKOUT", backedOut)));
        return new PortRow(port, QueueCounting.figures(port, Optional.empty()), ActivityChart.of(List.of()), "",
                FleetPort.alone(port.view()), PortRow.Source.THIS_SERVER, Optional.empty());
    }

    private static QueueSignal queue(String place, int depth) {
        return new QueueSignal(place, "Q", "Q", "QM1", "", depth, false,
                depth == 0 ? null : Instant.EPOCH.minusSeconds(depth), Instant.EPOCH, -1, Optional.empty());
    }

    private static String sorted(List<PortRow> rows, String column, boolean reversed) {
        return rows.stream().sorted(new PortOrder(column, reversed).comparator()).map(PortRow::name)
                .collect(Collectors.joining());
    }

    private static String html(PortRow row, JournalStatus journal, List<PendingTransactions.Branch> branches)
            throws IOException {
        Http http = Http.get("", null);
        Templates.send(http.response(), new View("overview/page", new Overview(
                new Visit(Link.to("./"), Http.VIEWER, new Requester("victor", false), ""), List.of(row),
                new PortOrder("state", false),
                new FailureOverview(Map.of(), List.of(), new Freshness(Optional.empty(), true, List.of())), journal,
                new PendingTransactions(branches, 0, new PendingTransactions.Databases(branches, 0, 0)),
                new Servers("one", List.of(), ""))));
        return http.body.toString();
    }
}
