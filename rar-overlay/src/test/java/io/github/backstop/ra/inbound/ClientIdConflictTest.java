// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.ra.internal.check.CheckMXBean;
import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestNaming;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import javax.management.JMX;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("client")
class ClientIdConflictTest {

    @ParameterizedTest
    @CsvSource({"audit, shop, true", "shop, shop, false", "'', shop, false", "audit, '', false"})
    void theStartAndTheCheckSayThatTheFactoryOverridesTheBean(String ofBean, String ofFactory, boolean conflict)
            throws Exception {
        try (TestNaming naming = TestNaming.open(); AdapterLog log = new AdapterLog();
                Site site = new Site("DEFINE QLOCAL(Q1)")) {
            BackstopManagedConnectionFactory factory = new BackstopManagedConnectionFactory();
            factory.setClientId(ofFactory);
            naming.bind("jms/shop", factory.createConnectionFactory());

            site.activate("audit", TestBean.transacted("bean", (message, transaction) -> { }), spec -> {
                spec.setClientID(ofBean);
                spec.setConnectionFactoryLookup("jms/shop");
            });

            Ports.awaitState("audit", "STARTED");
            String findings = Arrays.deepToString(JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(),
                    new ObjectName("io.github.backstop:type=Check,name=\"audit\""), CheckMXBean.class).check());
            assertThat(findings.contains("CLIENT_ID_OVERRIDDEN")).as(findings).isEqualTo(conflict);
            assertThat(log.lines().stream().filter(line -> line.startsWith("BSTP5155W"))).hasSize(conflict ? 1 : 0)
                    .allMatch(line -> line.contains("factory's clientId=shop") && line.contains("clientId=audit"));
        }
    }
}
