// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.apache.activemq.ra.RenamedSession;
import org.junit.jupiter.api.Test;

class ActiveMqSessionTest {

    @Test
    void warnsOnceIfActiveMqDeliversThroughAnUnknownClass() {
        List<String> lines = new ArrayList<>();
        Logger log = Logger.getLogger("io.github.backstop.ejb");
        log.setFilter(line -> lines.add(line.getMessage()));
        try {
            assertThat(ActiveMqSession.current()).isEmpty();
            assertThat(lines).as("another adapter is delivering").isEmpty();

            assertThat(RenamedSession.deliver(ActiveMqSession::current)).isEmpty();
            assertThat(RenamedSession.deliver(ActiveMqSession::current)).isEmpty();

            assertThat(lines).singleElement().asString().contains("BSTP2103W", "may acknowledge a message that fails");
        } finally {
            log.setFilter(null);
        }
    }
}
