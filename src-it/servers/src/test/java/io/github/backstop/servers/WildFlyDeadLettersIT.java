// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class WildFlyDeadLettersIT extends ConsoleContract {

    private final WildFly wildFly = new WildFly();
    private Path users;

    @Override
    ServerProcess start(Site site, Path rules) {
        ServerProcess server = wildFly.launch(site, "-Dbackstop.messages.edit=true",
                "-Dbackstop.login.recheckSeconds=1", "-D" + FourOrders.TRASH);
        users = site.directory().resolve("standalone/configuration/application-users.properties");
        wildFly.addUser(site, USER, PASSWORD, "backstop-operator");
        wildFly.addUser(site, VIEWER, PASSWORD, "backstop-viewer");
        wildFly.configure(site, site.guide("wildfly/first-port.cli", "first-port.cli", "\ncd /\n", """

                ./admin-objects=orders/config-properties=deadLetterRules:add(value="%s")
                ./admin-objects=orders/config-properties=deadLetterInterval:add(value=1)
                cd /
                """.formatted(rules)));
        wildFly.configure(site, site.guide("wildfly/console.cli", "console.cli"));
        return server;
    }

    @Override
    void removeTheViewer() throws IOException {
        for (Path file : new Path[] {users, users.resolveSibling("application-roles.properties")}) {
            replace(file, Files.readString(file).replaceAll("(?m)^" + VIEWER + "=.*", ""));
        }
    }

    @Override
    int httpPort() {
        return wildFly.httpPort();
    }
}
