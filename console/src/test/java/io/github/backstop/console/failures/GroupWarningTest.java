// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakeMembers;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class GroupWarningTest extends Incident {

    @Test
    void failureGroupsSayWhichMemberOfAGroupTheyCover() throws Exception {
        stoppedPort("ORDERS");
        FakeMembers.register(MBEANS, "LP.ORDERS");
        try {
            messages.refresh();

            assertThat(messages.overview().freshness().warnings()).singleElement().asString()
                    .startsWith("Of LP.ORDERS, only failed messages on queue manager QM1 are shown.");
        } finally {
            MBEANS.unregisterMBean(new ObjectName("io.github.backstop:type=Members,name=\"LP.ORDERS\""));
        }
    }
}
