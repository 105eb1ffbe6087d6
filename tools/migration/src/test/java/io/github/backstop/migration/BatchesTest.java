// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No migrated bean shares a container transaction between messages. */
class BatchesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"0, false, singly", "500, false, singly", "500, true, good messages are repeated"})
    void aSpecificationKeepsMaxMessagesUnderItsOwnName(int timeout, boolean rollsBack, String effect) throws Exception {
        TestCell cell = new TestCell(directory).specification("maxMessages=10", "nonASFTimeout=" + timeout,
                "nonASFRollbackEnabled=" + rollsBack);

        assertThat(cell.migrate()).containsPattern("BSTP0515I.*no effect in a container transaction.*" + effect)
                .doesNotContain("lose updates");
        assertThat(cell.plan().ports().get(0).settings()).doesNotContainKey("maximumMessages");
        assertThat(cell.descriptor("glassfish-ejb-jar.xml")).contains(TestCell.property("maxMessages=10"));
    }

    @Test
    void soDoesOneOfIbmsAdapter() throws IOException {
        TestInput input = new TestInput(directory);

        String report = input.migrate(input.write("server.xml", """
                <server><featureManager><feature>wmqJmsClient-2.0</feature></featureManager>
                <jmsQueue id='in' jndiName='jms/in'><properties.wmqJms baseQueueName='IN'/></jmsQueue>
                <jmsActivationSpec id='bank/PaymentBean'><properties.wmqJms destinationRef='in' maxMessages='10'/>
                </jmsActivationSpec></server>"""));

        assertThat(report).contains("maxMessages=10", "BSTP0515I").doesNotContain("maximumMessages");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 10})
    void aListenerPortDeliversSinglyAndTheReportHasItsOldValue(int size) throws IOException {
        String report = new TestCell(directory)
                .replace(TestCell.SERVER, "maxMessages=\"1\"", "maxMessages='" + size + "'").migrate();

        assertThat(report).contains("maximumMessages=1,").doesNotContain("nothing is to be done");
        assertThat(report.lines().filter(line -> line.contains("BSTP0515I"))).hasSize(size > 1 ? 1 : 0)
                .allMatch(line -> line.contains("ClaimsPort") && line.contains("has maxMessages 10")
                        && line.contains("set maximumMessages=10"));
    }
}
