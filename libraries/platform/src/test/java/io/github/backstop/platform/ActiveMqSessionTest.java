// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.apache.activemq.ra.RenamedSession;
import org.junit.jupiter.api.Test;

class ActiveMqSessionTest {

    @Test
    void warnsIfActiveMqDeliversThroughAnUnknownClass() {
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger("io.github.backstop.ra");
        log.setFilter(line -> lines.add(line.getMessage()));
        try {
            ActiveMqSession.checkNames();
            assertThat(ActiveMqSession.current()).isEmpty();
            assertThat(lines).as("another adapter is delivering").isEmpty();

            RenamedSession.deliver(ActiveMqSession::checkNamesOnce);
            RenamedSession.deliver(ActiveMqSession::checkNamesOnce);

            assertThat(lines).hasSize(3);
            assertThat(lines.get(0)).contains("BSTP2103W", "may acknowledge a message that fails");
            assertThat(lines.get(1)).contains("BSTP2100W", "getActiveSessionAndProducer", "acknowledging a message");
            assertThat(lines.get(2)).contains("BSTP2100W", "setResponseRequired", "cannot be moved");
        } finally {
            log.setFilter(null);
        }
    }
}
