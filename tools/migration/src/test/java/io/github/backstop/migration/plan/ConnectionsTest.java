// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.migration.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.description.archive.Source;
import io.github.backstop.description.rules.AdapterVerdict;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A connection factory that finds its queue manager by a client channel definition table. */
class ConnectionsTest {
    private final Findings findings = new Findings(false);

    private Map<String, String> migrate(Map<String, String> values) {
        return Connections.of(new Attributes("jms/CF", new Source(Path.of("resources.xml"), 1), values, findings));
    }

    @Test
    void theTableTakesThePlaceOfHostPortAndChannel() {
        assertThat(migrate(Map.of("ccdtUrl", "file:/etc/mq/ccdt.json", "queueManager", "QM1", "channel", "APP",
                "port", "1414"))).containsExactlyInAnyOrderEntriesOf(Map.of("ccdtURL", "file:/etc/mq/ccdt.json",
                "queueManager", "QM1"));
        assertThat(findings.list()).isEmpty();
    }

    @Test
    void aGroupIsCarriedOverAndAMissingQueueManagerIsFound() {
        assertThat(migrate(Map.of("ccdtUrl", "file:/etc/mq/ccdt.json", "queueManager", "*ORDERS")))
                .containsEntry("queueManager", "*ORDERS");
        assertThat(findings.list()).isEmpty();

        assertThat(AdapterVerdict.ofConnection(migrate(Map.of("ccdtUrl", "file:/etc/mq/ccdt.json")))).singleElement()
                .asString().startsWith("no queueManager, but the adapter refuses that: with ccdtURL");
    }
}
