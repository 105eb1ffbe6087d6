// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

class WildFlySubscribersIT extends SubscribersContract {

    private final WildFly wildFly = new WildFly();

    @Override
    int install(List<String> properties) {
        server = wildFly.launch(site, properties.stream().map("-D"::concat).toArray(String[]::new));
        wildFly.addUser(site, USER, PASSWORD, "backstop-operator");
        run("""
                /subsystem=ejb3:write-attribute(name=default-resource-adapter-name, value=backstop.rar)
                cd /subsystem=resource-adapters
                ./resource-adapter=backstop:add(archive=backstop.rar, transaction-support=XATransaction)
                cd resource-adapter=backstop
                ./config-properties=hostName:add(value=127.0.0.1)
                ./config-properties=port:add(value=%d)
                ./connection-definitions=bank:add(jndi-name=java:/jms/bank, \
                    class-name=io.github.backstop.ra.outbound.BackstopManagedConnectionFactory)
                cd /
                deploy backstop.rar
                deploy backstop-no-rar.ear
                deploy bank.jar
                """.formatted(site.mqPort()));
        return wildFly.httpPort();
    }

    private void run(String commands) {
        wildFly.configure(site, site.write(commands, "commands.cli"));
    }

    @Test
    void stoppingOneBeanCostsAnotherNoPublication() {
        assertNoPublicationIsLostBy(() ->
                run("/deployment=bank.jar/subsystem=ejb3/message-driven-bean=Idle:stop-delivery\n"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aSuspendedServerResumesAsAdvised() {
        assertAPausedServerResumesAsAdvised(() -> run(":suspend\n"), () -> run(":resume\n"));
    }

    /** The bean has no port object, so Apply gets an altered queue. */
    @Test
    void aSlowSubscriberOutlastsApplyAndRestart() throws Exception {
        try (SlowSubscriber subscriber = new SlowSubscriber(site, wildFly.httpPort())) {
            subscriber.writeModule("maximumRetries=5");
            run("deploy slow.jar\n");
            subscriber.outlastsApplyAndRestart(subscriber::alterThreshold);
            run("undeploy slow.jar\n");
        }
    }
}
