// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@link ConsoleContract} does the same on WildFly and Open Liberty. */
@Tag("servers")
class PayaraFourOrdersIT {
    private static final String PASSWORD = UUID.randomUUID().toString();

    @Test
    void largeOrdersAreFoundSinglyExportedDeletedAndBroughtBack() throws Exception {
        try (ClientQueues queues = new ClientQueues("QM1", ServerContract.DEFINITIONS + FourOrders.DEFINITIONS)) {
            Site site = Site.prepare("PayaraFourOrdersIT", "", queues.port(), List.of());
            site.add("backstop-console.war");
            site.write("AS_ADMIN_USERPASSWORD=" + PASSWORD, "operator.password");
            Path commands = site.write("create-system-properties " + FourOrders.TRASH + "\n"
                    + Files.readString(site.guides("payara", "first-port", ".asadmin"))
                    + "deploy --contextroot backstop backstop-console.war\n", "commands.asadmin");
            int http = FreePorts.one();
            try (ServerProcess server = PayaraMicro.launch(Payara7.java(), Payara7.jar(), site, commands, http,
                    "--postdeploycommandfile", site.write("create-file-user --passwordfile operator.password "
                            + "--groups backstop-operator operator", "operator.asadmin").toString())) {
                PayaraMicro.awaitStart(server);
                Path password = site.write(PASSWORD, "password");

                new FourOrders(queues, new ConsoleAccess(http, "operator", password))
                        .areFoundSinglyExportedDeletedAndBroughtBack();
            }
        }
    }
}
