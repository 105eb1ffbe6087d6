// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PayaraMicroIT extends ServerContract {

    private final int http = FreePorts.one();

    @Override
    Server server() {
        return site -> {
            site.add("backstop-console.war");
            ServerProcess server = PayaraMicro.launch(site, site.guide("payara/first-port.asadmin", "micro.asadmin",
                    "deploy orders.jar", "deploy orders.jar\ndeploy --contextroot backstop backstop-console.war"),
                    http);
            PayaraMicro.awaitStart(server);
            return server;
        };
    }

    /** Micro refuses the console's EAR. */
    @Test
    void theConsoleRunsFromItsWar() throws Exception {
        assertThat(Http.get(http, "/backstop/health")).contains("backstop-listener-ports");
    }
}
