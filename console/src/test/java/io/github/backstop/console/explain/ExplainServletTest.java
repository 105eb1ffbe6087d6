// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.Http;
import io.github.backstop.port.explain.Remedy;
import io.github.backstop.port.explain.Warning;
import io.github.backstop.port.management.ExplanationMXBean;
import io.github.backstop.port.management.PoisonExplanation;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExplainServletTest {
    private final MBeanServer server = MBeanServerFactory.newMBeanServer();

    private static PoisonExplanation explain(Map<String, String> values) {
        if (values.containsValue("many")) {
            throw new IllegalArgumentException("BOTHRESH=many is invalid; expected 0 to 999999999");
        }
        return new PoisonExplanation(List.of("The message <b> goes", values.toString()),
                List.of(new Warning(Warning.Kind.NO_BACKOUT_QUEUE, "none; or few", List.of(Remedy.of("name one")))),
                List.of("persistent=true"), List.of(), Map.of("BOTHRESH", "7"), "");
    }

    /** The part of a port that this page calls. */
    public interface ExplainedMXBean {
        PoisonExplanation explainWith(Map<String, String> values);
    }

    private void registerPort(String name) throws Exception {
        server.registerMBean(new StandardMBean(ExplainServletTest::explain, ExplainedMXBean.class, true),
                new ObjectName("io.github.backstop:type=ListenerPort,name=" + ObjectName.quote(name)));
    }

    private void registerAdapter() throws Exception {
        server.registerMBean(new StandardMBean(ExplainServletTest::explain, ExplanationMXBean.class, true),
                new ObjectName("io.github.backstop:type=Explanation"));
    }

    private String get(Map<String, String> parameters) throws Exception {
        Http http = Http.get("/explain", null).as(Http.VIEWER);
        parameters.forEach(http::parameter);
        ExplainServlet page = new ExplainServlet();
        page.explanations = new Explanations(server);
        page.doGet(http.request(), http.response());
        return http.body.toString();
    }

    @Test
    void withoutAnythingAskedThereIsTheFormAlone() throws Exception {
        assertThat(get(Map.of())).contains("<form method=\"get\" action=\"explain\"", "name=\"BOTHRESH\"")
                .doesNotContain("What happens");
    }

    @Test
    void asksThePortWithTheValuesThatWereTyped() throws Exception {
        registerPort("LP: \"1\"");

        assertThat(get(Map.of("port", "LP: \"1\"", "BOTHRESH", "3", "BOQNAME", " ")))
                .contains("<li>The message &lt;b&gt; goes</li>", "<li>{BOTHRESH=3}</li>",
                        ">none; or few.<", "<bdi>name one<", "<p>persistent=true",
                        "value=\"3\"", "value=\"LP: &#34;1&#34;\"", "placeholder=\"7\"");
    }

    @Test
    void asksTheAdapterWhereNoPortIsNamed() throws Exception {
        registerAdapter();

        assertThat(get(Map.of("port", "", "maximumRetries", "4"))).contains("maximumRetries=4");
    }

    @Test
    void saysWhatWasRefusedAndWhatIsNotThere() throws Exception {
        assertThat(get(Map.of("port", "<x>"))).contains("no listener port &lt;x&gt;");
        assertThat(get(Map.of("BOTHRESH", "1"))).contains("Name a port: this server cannot explain");
        registerAdapter();
        assertThat(get(Map.of("BOTHRESH", "many"))).contains("BOTHRESH=many is invalid; expected 0 to 999999999");
    }

    private String explainWithTheRealRules(Map<String, String> values) throws Exception {
        ExplanationMXBean rules = PoisonExplanation::of;
        server.registerMBean(new StandardMBean(rules, ExplanationMXBean.class, true),
                new ObjectName("io.github.backstop:type=Explanation"));
        return get(values);
    }

    @ParameterizedTest
    @CsvSource({"5, 2, 1 > 2 > Moved to BOQ", "2, 2, 1 > 2 > Port stops > Port is started > Moved to BOQ",
        "0, 0, 1 > Port stops > Every start ends the same way", "-1, 0, 1 > 2 > Repeats for ever",
        "-1, 900, 1 > 2 > 897 more fail > 900 > Moved to BOQ"})
    void drawsTheDeliveriesUpToTheStopOrMove(String retries, String threshold, String drawing) throws Exception {
        String page = explainWithTheRealRules(
                Map.of("maximumRetries", retries, "BOTHRESH", threshold, "BOQNAME", "BOQ"));

        assertThat(Pattern.compile("<li><span[^>]*>([^<]*)").matcher(page).results()
                .map(stage -> stage.group(1).replaceAll("Delivery (\\d+) fails", "$1")))
                .containsExactly(drawing.split(" > "));
        assertThat(page).doesNotContain("<details open");
    }

    @Test
    void aThresholdAloneMovesTheMessageAndNamesNoQueueThatNobodyEntered() throws Exception {
        assertThat(explainWithTheRealRules(Map.of("maximumRetries", "5", "BOTHRESH", "3")))
                .contains("Delivery 3 fails", "Moved to &lt;your backout queue&gt;",
                        "assumes that the queue has a BOQNAME")
                .doesNotContain("port stops (", "INPUT", "NO_DEAD_LETTER_QUEUE");
        assertThat(get(Map.of("maximumRetries", "5", "BOTHRESH", "3", "DEADQ", "DLQ"))).contains("Moved to DLQ")
                .doesNotContain("your backout queue");
        assertThat(get(Map.of("maximumRetries", "5", "BOTHRESH", "3", "backoutQueueReason", "2085")))
                .contains("Moved to &lt;your dead-letter queue&gt;", "that the queue manager has a DEADQ");
        assertThat(get(Map.of("maximumRetries", "5", "BOTHRESH", "3", "backoutQueueReason", "2085",
                "deadLetterQueueReason", "2085"))).contains("No queue accepts it");
        assertThat(get(Map.of("maximumRetries", "5"))).contains("Port stops").doesNotContain("INPUT", "assumes");
    }

    @Test
    void recommendsOneRemedyAndUnfoldsWhatWasTyped() throws Exception {
        assertThat(explainWithTheRealRules(Map.of("maximumRetries", "3", "backoutQueueReason", "2030")))
                .containsSubsequence("and so can an outage.",
                        "Fix:", ">set profile=production in place of maximumRetries<", "Other fixes",
                        "<details open", "value=\"2030\"", "selected>2030");
    }
}
