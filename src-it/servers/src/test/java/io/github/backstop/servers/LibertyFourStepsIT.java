// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.testing.FreePorts;

/** Begins without a server. */
class LibertyFourStepsIT extends FourStepsContract {
    private final int httpPort = FreePorts.one();

    @Override
    void prepareTheServer() {
        shop.installLiberty(httpPort);
    }

    @Override
    void install() throws InterruptedException {
        runAndCheckSockets(migrated.install("liberty liberty/usr/servers/production"), "liberty");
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
        shop.processesOf("liberty").forEach(ProcessHandle::destroyForcibly);
    }
}
