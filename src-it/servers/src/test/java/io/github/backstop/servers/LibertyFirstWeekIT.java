// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;

/** Begins without a server. */
class LibertyFirstWeekIT extends FirstWeekContract {
    private static final String DIRECTORY = "liberty/usr/servers/production";

    private final int httpPort = FreePorts.one();

    @Override
    String server() {
        return "liberty";
    }

    @Override
    void prepareTheServer() {
        shop.installLiberty(httpPort);
    }

    @Override
    String arguments() {
        return "liberty " + DIRECTORY;
    }

    @Override
    int httpPort() {
        return httpPort;
    }

    /** An administrator's edit outlasts an installation that is killed while the server is down. */
    @Override
    void afterTheWeek() throws Exception {
        shop.change(DIRECTORY + "/configDropins/defaults/backstop.xml", "retryFor=\"60\"", "retryFor=\"70\"");
        shop.change(DescribedShop.FILE, "socketTimeout: 60", "socketTimeout: 50");
        try (ServerProcess killed = shop.freshShell("exec " + command("")).start().awaitOutput("Starting Liberty")) {
            killed.kill();
            await().until(killed::hasEnded);
        }

        assertThat(install("")).contains("Keep port LP.ORDERS: the server has retryFor: 70", "did not end");
        assertAllIsWell();
        assertThat(retryFor()).isEqualTo("70");
    }
}
