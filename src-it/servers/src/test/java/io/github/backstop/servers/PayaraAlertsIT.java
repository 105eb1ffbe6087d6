// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The webhook's last word through crashes, restarts and changing faults. The steps share the server's starts. */
@Tag("recovery")
@Timeout(value = 30, unit = TimeUnit.MINUTES) // each step has a limit of its own
class PayaraAlertsIT {
    private static final String SETTLE = "Settle them before any restart";

    @Test
    void theLastWordIsTrue() throws Exception {
        try (Installation shop = new Installation("PayaraAlertsIT", Distribution.ZIP); Chat chat = new Chat();
                ClerkTraffic traffic = new ClerkTraffic(shop); AdapterEarPayara server = new AdapterEarPayara(shop)) {
            Incidents incidents = new Incidents(shop, traffic, server, chat);
            incidents.install();
            incidents.recoveryLeavesABranch();
            incidents.aRestartRollsItBackAndEndsNoStall();
            incidents.aPauseOutlastsARestartAndChangesItsAction();
        }
    }

    private record Incidents(Installation shop, ClerkTraffic traffic, AdapterEarPayara server, Chat chat) {

        void install() throws Exception {
            String properties = traffic.ear(AdapterEar.BILLING, "ORDERS").properties();
            new AdapterEar(shop, AdapterEar.BILLING, properties.replace("keepOrder=false", "keepOrder=true")
                    + " stateRetention=OPERATOR").writeForPayara();
            server.install(traffic.network.port(), ":stateDirectory=" + Files.createDirectories(shop.file("stops")));
            server.run("create-jvm-options -Dbackstop.webhook.afterSeconds=5:-Dbackstop.webhook.urlFile="
                    + shop.site().write(chat.url(), "webhook.url"));
        }

        void recoveryLeavesABranch() throws Exception {
            traffic.start();
            traffic.killAtCommit(server.process());
            traffic.stop();
            traffic.network.refuse(true);
            server.start();
            awaitLast("recovery_waiting", "firing");
            awaitLast("paused", "firing");
            Files.delete(server.domain().resolve("backstop/QM1.active"));
            awaitLast("recovery_waiting", "resolved");
            traffic.network.refuse(false);

            awaitLast("orphaned_branches", "firing", SETTLE);
            awaitLast("paused", "resolved");
            assertThat(server.console().get("").body()).contains(SETTLE);
            assertThat(server.console().get("health").body()).startsWith("{\"status\":\"UP\"");
        }

        void aRestartRollsItBackAndEndsNoStall() throws Exception {
            server.console().run("stop LP.ORDERS");
            traffic.send("ORDERS");
            awaitLast("stalled", "firing", "stopped by an operator");
            List<String> before = chat.about("stalled");

            ConsoleAccess console = restart();

            awaitLast("orphaned_branches", "resolved", "may have been repeated");
            assertThat(traffic.prepared()).isEmpty();
            ClerkTraffic.patiently().untilAsserted(() ->
                    assertThat(console.get("").body()).contains("with no commit").doesNotContain(SETTLE));
            assertThat(chat.about("stalled")).isEqualTo(before);
            console.run("start LP.ORDERS");
            awaitLast("stalled", "resolved");
        }

        void aPauseOutlastsARestartAndChangesItsAction() throws Exception {
            traffic.awaitDelivery("ORDERS");
            shop.database().stop("fast");
            shop.queues().send("ORDERS", List.of("good", "bad", "behind"));
            awaitLast("paused", "firing", "not move messages by hand");
            int before = chat.about("paused").size();

            ConsoleAccess console = restart();
            ClerkTraffic.patiently().until(() -> console.run("show LP.ORDERS").contains("not move messages by hand"));
            shop.database().start();

            awaitLast("paused", "firing", "move it");
            assertThat(chat.about("paused").stream().skip(before)).allMatch(text -> text.startsWith("firing"));
            shop.database().execute("alter table invoice drop constraint valid");
            awaitLast("paused", "resolved");
        }

        private ConsoleAccess restart() throws Exception {
            server.process().close();
            server.start();
            return server.console();
        }

        private void awaitLast(String event, String... parts) {
            ClerkTraffic.patiently().untilAsserted(() ->
                    assertThat(chat.about(event)).as(event).last().asString().contains(parts));
        }
    }
}
