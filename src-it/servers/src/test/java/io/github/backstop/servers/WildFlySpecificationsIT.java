// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class WildFlySpecificationsIT extends SpecificationsContract {
    private static final String COMMANDS = """
            /subsystem=ejb3:write-attribute(name=default-resource-adapter-name, value=backstop.rar)
            cd /subsystem=resource-adapters
            ./resource-adapter=backstop:add(archive=backstop.rar, transaction-support=XATransaction)
            cd resource-adapter=backstop
            ./config-properties=hostName:add(value=127.0.0.1)
            ./config-properties=port:add(value=%1$d)
            ./config-properties=stateDirectory:add(value="%2$s")
            ./connection-definitions=shop:add(jndi-name=java:/jms/shop, \
                class-name=%3$s.outbound.BackstopManagedConnectionFactory)
            ./connection-definitions=shop/config-properties=clientId:add(value=shop)
            ./connection-definitions=untracked:add(jndi-name=java:/jms/untracked, tracking=false, \
                class-name=%3$s.outbound.BackstopManagedConnectionFactory)
            ./admin-objects=orders:add(jndi-name=java:/jms/orders, class-name=%3$s.BackstopQueue)
            ./admin-objects=orders/config-properties=baseQueueName:add(value=SENT)
            ./admin-objects=prices:add(jndi-name=java:/jms/prices, class-name=%3$s.BackstopTopic)
            ./admin-objects=prices/config-properties=baseTopicName:add(value=prices)
            cd /
            deploy backstop.rar
            deploy queues.jar
            deploy selectors.jar
            deploy named.jar
            deploy standard.war
            """;

    private final WildFly wildFly = new WildFly();

    @Override
    int install(Path stateDirectory) {
        server = wildFly.launch(site, "-Dbackstop.recovery.acceptLoss=true"); // no factory has a recovery login
        run(COMMANDS.formatted(site.mqPort(), stateDirectory, "io.github.backstop.ra"));
        return wildFly.httpPort();
    }

    @Override
    String factoryThatKeepsReaders() {
        return "untracked";
    }

    @Override
    String answerWithDefaultSettings() {
        return "tracking=false";
    }

    private void run(String commands) {
        wildFly.configure(site, site.write(commands, "commands.cli"));
    }

    @Test
    void aDefinedFactoryWithoutAnAddressIsRefused() throws Exception {
        assertThat(get("queue?factory=hostless")).contains("inherits nothing from your adapter");
    }

    @Test
    void anUntrackedBrowserOutlastsItsTransaction() throws Exception {
        assertThat(get("committedBrowser?factory=untracked")).isEqualTo("seen");
    }

    @Test
    void aStopSavedUnderTheNameOfTheClassStopsBothPortsUntilEachIsStarted() {
        assertBothInheritTheStopOnce(() -> run("deploy --force queues.jar\n"));
    }
}
