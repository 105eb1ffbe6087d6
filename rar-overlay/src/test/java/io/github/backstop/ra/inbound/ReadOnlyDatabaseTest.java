// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("client")
@Tag("slow")
class ReadOnlyDatabaseTest {

    @ParameterizedTest
    @ValueSource(strings = {"true", "false"})
    void aLoneMessageOutlastsRetryForUntilOthersSucceed(String keepOrder) throws Exception {
        Service service = new Service();
        service.outage = new IllegalStateException(new SQLException("read-only transaction", "25006"));
        try (Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ)")) {
            ListenerPortMXBean port = site.start("port", service.bean("bean"), spec -> {
                spec.setRetryFor("1");
                spec.setKeepOrder(keepOrder);
                spec.setRedeliveryDelay("400");
                spec.setMaximumRedeliveryDelay("400");
            });

            site.send("order");
            await().until(() -> port.getRolledBack() > 6 || port.getMoved() > 0);
            assertThat(port.getMoved()).isZero();

            await().until(() -> {
                site.send("free");
                return port.getMoved() > 0;
            });
            assertThat(site.bodies("BOQ")).containsExactly("order");
        }
    }
}
