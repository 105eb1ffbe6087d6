// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code --profile production}. */
class ProductionProfileTest {
    @TempDir
    private Path directory;

    @Test
    void portsGetTheProfileInPlaceOfTheLimitsThatWouldOverrideIt() throws Exception {
        TestCell cell = new TestCell(directory).specification("was_failureDeliveryCount=3", "maxPoolDepth=4");

        assertThat(cell.run(cell.profile, "--profile", "production").out())
                .containsPattern("BSTP2416W .*instead of .*maxSequentialDeliveryFailures=3")
                .doesNotContain("BSTP2412W", "BSTP2405I");
        for (String file : List.of("payara.sh", "wildfly.cli", "liberty-server.xml")) {
            assertThat(cell.written(file)).containsPattern("profile\\W*(add.value=\")?production")
                    .contains("maximumSessions")
                    .doesNotContain("maximumRetries", "maxSequentialDeliveryFailures", "recoveryRetries");
        }
    }

    @Test
    void editedFilesGetItTooAndAQueueThatAVariableNamesGetsNoLiveCommand() throws Exception {
        TestInput input = new TestInput(directory);
        String report = input.migrate(input.write("server.xml", """
                <server><wmqJmsClient reconnectionRetryCount='9'/>
                <jmsQueue id='in'><properties.wmqJms baseQueueName='${stage}.IN'/></jmsQueue>
                <jmsActivationSpec id='a'><properties.wmqJms destinationRef='in'/></jmsActivationSpec></server>"""),
                "--profile=production");

        assertThat(report).contains("keeps reconnectionRetryCount, which overrides the production profile");
        assertThat(input.written("edited/server.xml")).contains("profile=\"production\"")
                .doesNotContain("maximumRetries", "reconnectionRetryInterval");
        assertThat(input.written("production.mqsc").lines()).allMatch(line -> line.matches("|\\*.*|DISPLAY QMGR.*"))
                .anyMatch(line -> line.contains("ALTER QLOCAL('${stage}.IN') BOTHRESH(0)"));

        input.migrate(input.write("mq.cli", "/subsystem=resource-adapters/resource-adapter=mq:add(archive=wmq.rar)"),
                "--profile=production");
        assertThat(input.written("edited/mq.cli")).endsWith("=mq/config-properties=profile:add(value=production)");
    }

    @Test
    void aPortThatCannotUseRetryForKeepsItsThreshold() throws Exception {
        TestInput input = new TestInput(directory);
        String report = input.migrate(input.write("server.xml", """
                <server><jmsQueue id='in'><properties.wmqJms baseQueueName='IN'/></jmsQueue>
                <jmsActivationSpec id='a'><properties.wmqJms destinationRef='in' nonASFTimeout='5000'/>
                </jmsActivationSpec></server>"""), "--profile=production");

        assertThat(report).contains("runs without retryFor", "0 with nonASFTimeout");
        assertThat(input.written("production.mqsc")).contains("'IN.TRASH'").doesNotContain("ALTER");
    }

    @Test
    void aQueueKeepsItsThresholdIfOneOfItsPortsNeedsIt() throws Exception {
        TestInput input = new TestInput(directory);
        input.migrate(input.write("server.xml", """
                <server><jmsQueue id='in'><properties.wmqJms baseQueueName='IN'/></jmsQueue>
                <jmsActivationSpec id='a'><properties.wmqJms destinationRef='in' nonASFTimeout='5000'/>
                </jmsActivationSpec><jmsActivationSpec id='b'><properties.wmqJms destinationRef='in'/>
                </jmsActivationSpec></server>"""), "--profile=production");

        assertThat(input.written("production.mqsc")).contains("'IN.TRASH'").doesNotContain("ALTER");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queueManager='%s'", "queueManager='${%s}'", "hostName='%s'", "hostName='${%s}'"})
    void eachQueueManagerHasItsOwnPart(String address) throws Exception {
        String port = "<jmsQueue id='%1$s'><properties.wmqJms baseQueueName='%1$s.IN'/></jmsQueue><jmsActivationSpec "
                + "id='x/%1$s'><properties.wmqJms destinationRef='%1$s' " + address + "/></jmsActivationSpec>";
        TestInput input = new TestInput(directory);
        input.migrate(input.write("server.xml", "<server>" + port.formatted("QA") + port.formatted("QB") + "</server>"),
                "--profile=production");

        assertThat(input.written("production.mqsc")).containsPattern("Queue manager .*QA.*\n.*'QA.IN.TRASH'")
                .containsPattern("Queue manager .*QB.*\n.*'QB.IN.TRASH'");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "4, 0"})
    void aPortWithOneSessionIsToldWhatItsOrderCosts(int sessions, int findings) throws Exception {
        TestInput input = new TestInput(directory);

        String report = input.migrate(input.write("server.xml", """
                <server><jmsQueue id='in'><properties.wmqJms baseQueueName='IN'/></jmsQueue>
                <jmsActivationSpec id='a'><properties.wmqJms destinationRef='in' maxPoolDepth='%d'/>
                </jmsActivationSpec></server>""".formatted(sessions)), "--profile=production");

        assertThat(report.lines().filter(line -> line.matches(".*BSTP2419I.*900 s.*keepOrder=false.*")))
                .hasSize(findings);
    }

    @Test
    void anotherNameIsRefused() throws Exception {
        TestCell cell = new TestCell(directory);

        assertThat(cell.run(cell.profile, "--profile=prod").err()).contains("There is only production");
        assertThat(cell.output).doesNotExist();
    }
}
