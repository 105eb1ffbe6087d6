// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

class LibertyDeadLettersIT extends ConsoleContract {

    private static final String CONSOLE = Liberty.SERVER + "configDropins/overrides/console.xml";

    private final int http = FreePorts.one();
    private Path users;

    @Override
    ServerProcess start(Site site, Path rules) {
        site.move("backstop-no-rar.ear", Liberty.SERVER + "apps/backstop-no-rar.ear");
        users = site.guide("liberty/console.xml", CONSOLE, "9080", String.valueOf(http));
        site.write("backstop.messages.edit=true\nbackstop.login.recheckSeconds=1\n" + FourOrders.TRASH,
                Liberty.SERVER + "bootstrap.properties");
        return new Liberty().start(site, "maximumRetries=\"3\"", "maximumRetries=\"3\" deadLetterRules=\"" + rules
                + "\" deadLetterInterval=\"1\"");
    }

    @Override
    void removeTheViewer() throws IOException {
        replace(users, Files.readString(users).replaceAll("<(user|member) name=\"" + VIEWER + "\"[^>]*>", ""));
    }

    @Override
    int httpPort() {
        return http;
    }
}
