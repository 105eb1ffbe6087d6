// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import io.github.backstop.servers.booking.RatesCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An EAR with its own adapter goes through a redeployment and a crash under traffic. */
@Timeout(value = 20, unit = TimeUnit.MINUTES) // each step has a limit of its own
abstract class AdapterEarContract {
    /** Leaves the server stopped, with the EAR deployed. */
    abstract void install(Installation shop, AdapterEar ear, int mqPort) throws IOException;

    abstract String startCommand();

    /** Returns the id of the message that ends a start in which the EAR has failed. */
    abstract String startedWithErrors();

    /** Returns when the server has replaced the EAR. */
    abstract void redeploy(Installation shop, AdapterEar ear, ServerProcess server) throws IOException;

    @Test
    void eachOrderHasOneRowAndOneReply() throws Exception {
        try (Installation shop = new Installation(getClass().getSimpleName(), Distribution.ZIP);
                ClerkTraffic traffic = new ClerkTraffic(shop)) {
            AdapterEar ear = traffic.ear(AdapterEar.BILLING, "ORDERS");
            install(shop, ear, traffic.network.port());
            try (ServerProcess server = shop.shell(startCommand()).start()) {
                traffic.start();
                redeploy(shop, ear, server);
                traffic.awaitDelivery("ORDERS");
                traffic.killAtCommit(server);
            }
            Path down = shop.site().write("", RatesCache.DOWN);
            try (ServerProcess server = shop.shell(startCommand()).start()) {
                server.awaitOutput(RatesCache.FAILURE).awaitOutput(startedWithErrors());
                // WildFly cannot stop a bean whose delivery waits for the failed singleton.
                ClerkTraffic.kill(server);
            }
            Files.delete(down);
            try (ServerProcess server = shop.shell(startCommand()).start()) {
                server.awaitOutput("BSTP0001I");
                traffic.awaitDelivery("ORDERS");
                traffic.assertExactLedger();
            }
        }
    }
}
