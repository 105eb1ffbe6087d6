// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** Begins with the first port's server running. */
class WildFlyFourStepsIT extends FourStepsContract {
    private static final String START = "standalone.sh -c standalone-full.xml";

    private final int offset = WildFly.freeOffset();

    @Override
    void prepareTheServer() throws IOException {
        shop.installWildFly(9990 + offset);
        Files.writeString(shop.file("wildfly/bin/standalone.conf"),
                "\nJAVA_OPTS=\"$JAVA_OPTS -Djboss.socket.binding.port-offset=" + offset + "\"\n",
                StandardOpenOption.APPEND);
        shop.change("setup/wildfly.cli", "1414", String.valueOf(shop.site().mqPort()));
        shop.freshShell(START).start().awaitOutput("WFLYSRV0025");
        migrated.run("cp \"$NEW\"/deploy/sample.jar deploy; jboss-cli.sh --connect --file=setup/wildfly.cli");
    }

    @Override
    void install() {
        // The trial's console does not know the new password, so install cannot see that it has no subscription.
        runAndCheckSockets(migrated.install("wildfly --overwrite --change-subscription"), "wildfly");
        assertThat(shop.file("wildfly/standalone/configuration/standalone-full.xml")).content()
                .doesNotContain(CheckedLogins.SECRET, "sample.jar", "lp/orders");
    }

    @Override
    void restartFromAnEmptyEnvironment() {
        migrated.run("jboss-cli.sh --connect shutdown");
        await().until(() -> shop.processesOf("wildfly").isEmpty());
        shop.freshShell(EMPTY_ENVIRONMENT + START).start().awaitOutput("WFLYSRV0025");
    }

    @Override
    int httpPort() {
        return 8080 + offset;
    }

    @Override
    void endTheServer() {
        shop.processesOf("wildfly").forEach(ProcessHandle::destroyForcibly);
    }
}
