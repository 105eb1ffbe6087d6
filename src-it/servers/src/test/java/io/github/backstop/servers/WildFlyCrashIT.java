// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class WildFlyCrashIT extends CrashContract {

    /** By default WildFly scans every two minutes, in two passes, and lets an undecided branch age for 20 s. */
    static final String[] PROMPT_RECOVERY = {"-DRecoveryEnvironmentBean.periodicRecoveryPeriod=1",
        "-DRecoveryEnvironmentBean.recoveryBackoffPeriod=1", "-DJTAEnvironmentBean.orphanSafetyInterval=1000"};
    private static final String LEAVE_ADAPTER = "\ncd /\n";

    private final WildFly wildFly = new WildFly();

    @Override
    ServerProcess installDistribution(Site site, Site distribution, int outPort) throws IOException {
        String commands = Distribution.read(distribution, "setup/wildfly.cli").replace(LEAVE_ADAPTER, """

                ./connection-definitions=shipping:add(jndi-name=java:/jms/shipping, \
                class-name=io.github.backstop.ra.outbound.BackstopManagedConnectionFactory, \
                recovery-username=orders, recovery-password=orders)""" + toSecondQueueManager("shipping", outPort));
        ServerProcess server = wildFly.launch(site);
        wildFly.configure(distribution, distribution.write(commands, "setup/wildfly.cli"));
        return server;
    }

    @Override
    ServerProcess restart(Site site) {
        return wildFly.launch(site, PROMPT_RECOVERY);
    }

    @Test
    void recoversWithTheGuide() throws Exception {
        recoverGuide((site, outPort) -> {
            ServerProcess server = wildFly.launch(site);
            wildFly.configure(site, site.guide("wildfly/first-port.cli", "first-port.cli", LEAVE_ADAPTER,
                    toSecondQueueManager("backstop", outPort)));
            return server;
        });
    }

    @Test
    void recoversWithTheOrderExample() throws Exception {
        recoverOrderExample(orders -> {
            ServerProcess server = wildFly.launch(orders.site());
            wildFly.configure(orders.site(), orders.site().write(orders.setup("wildfly.cli"), "setup.cli"));
            return server;
        });
    }

    private static String toSecondQueueManager(String factory, int port) {
        return """

                ./connection-definitions=%1$s/config-properties=port:add(value=%2$d)
                ./connection-definitions=%1$s/config-properties=queueManager:add(value=QM2)
                cd /
                """.formatted(factory, port);
    }
}
