// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;
import java.io.IOException;

/** Begins without a server. */
class LibertySixStepsIT extends SixStepsContract {
    private final int httpPort = FreePorts.one();

    @Override
    void installTheServer() {
        shop.install("liberty");
        shop.site().write("<server><httpEndpoint id='defaultHttpEndpoint' host='127.0.0.1' httpPort='" + httpPort
                + "' httpsPort='-1'/></server>", "liberty/usr/servers/production/configDropins/overrides/port.xml");
    }

    @Override
    void runTheScript() throws IOException, InterruptedException {
        runAndCheckSockets(migrated.script("liberty").replace("wlp/", "liberty/"), "liberty");
        shop.console(httpPort).run("ports");
    }

    @Override
    void restartFromAnEmptyEnvironment() {
        migrated.run("server stop production; " + EMPTY_ENVIRONMENT + "server start production");
    }

    @Override
    int httpPort() {
        return httpPort;
    }

    @Override
    void endTheServer() {
        processesOf("liberty").forEach(ProcessHandle::destroyForcibly);
    }
}
