// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.pages.html.Templates;
import io.github.backstop.console.pages.html.View;
import io.github.backstop.console.pages.html.Visit;
import io.github.backstop.console.testing.Http;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.PortFindings;
import io.github.backstop.port.check.Rule;
import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.explain.Situation;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProblemGroupTest {
    private static final Finding TWO_COMMANDS = Rule.NO_RECOVERY_POOL.of("queue manager QM1", "messages stay locked",
            Remedy.of("first run", "asadmin one 'a; or <b>'").and("; ", Remedy.run("asadmin two")));

    @Test
    void aCardHasTheProblemThenItsEffectThenEachCommandByItself() throws IOException {
        assertThat(page(report(List.of(TWO_COMMANDS)))).containsSubsequence(
                "Recovery cannot reach a queue manager</h2>", "messages stay locked", "Fix:", "first run",
                "<code>asadmin one 'a; or &lt;b&gt;'</code><button type=\"button\" data-copy",
                "<code>asadmin two</code><button type=\"button\" data-copy");
    }

    @Test
    void theTerminalHasTheSameOrderAndALineForEachCommand() {
        CheckReport report = report(List.of(TWO_COMMANDS));

        assertThat(report.text()).startsWith("""
                ERROR NO_RECOVERY_POOL, queue manager QM1
                  Problem: Recovery cannot reach a queue manager
                  messages stay locked
                  Fix: first run
                    asadmin one 'a; or <b>'
                    asadmin two
                """);
        assertThat(report.findings().get(0).remedy()).isEqualTo("first run asadmin one 'a; or <b>'; asadmin two");
    }

    @Test
    void oneMistakeOnFifteenPortsIsOneCardWithEachPortsCommand() throws IOException {
        String page = page(report(IntStream.range(0, 15).boxed().flatMap(i -> PortFindings.of("port LP" + i,
                Situation.of(Map.of("queue", "Q" + i, "DEADQ", "DLQ", "BOTHRESH", "2", "maximumRetries", "5")), true)
                .stream()).toList()));

        assertThat(page).containsOnlyOnce("The queue has no backout queue</h2>").contains("14 more like this");
        IntStream.range(0, 15).forEach(i -> assertThat(page).contains("<code>ALTER QLOCAL('Q" + i + "') BOQNAME("));
    }

    @Test
    void aRefusingQueuesReasonHasItsName() {
        assertThat(report(PortFindings.of("port LP", Situation.of(Map.of("BOTHRESH", "2", "maximumRetries", "5",
                "BOQNAME", "BOQ", "backoutQueueReason", "2053")), true)).text()).contains("MQRC_Q_FULL (2053)");
    }

    private static CheckReport report(List<Finding> findings) {
        Map<Finding, Set<String>> found = new LinkedHashMap<>();
        findings.forEach(finding -> found.put(Finding.ofRow(finding.toRow()), Set.of("one")));
        return CheckReport.of(List.of("one"), List.of(), found, Set.of(), List.of());
    }

    private static String page(CheckReport report) throws IOException {
        Http http = Http.get("/check", null).as(Http.OPERATOR);
        Templates.send(http.response(), new View("check", new CheckServlet.Page(Visit.of(http.request()), report)));
        return http.body.toString().replace("&#39;", "'");
    }
}
