// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.booking.FilingBean;
import io.github.backstop.testing.FreePorts;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two Payara Micros with the production set-up, on one of which every delivery fails. */
@Tag("recovery")
@Timeout(value = 30, unit = TimeUnit.MINUTES) // each step has a limit of its own
class FleetAlertsIT {
    private static final Duration BETWEEN_ORDERS = Duration.ofSeconds(7);

    private final List<String> orders = new ArrayList<>();
    private Installation shop;

    @BeforeEach
    void install() throws Exception {
        shop = new Installation("FleetAlertsIT", Distribution.ZIP);
        Files.copy(Payara7.jar(), shop.file("payara-micro.jar"));
        shop.putOnPath(Payara7.java().getParent());
        new Archive().classes("", FilingBean.class).write(shop.file("deploy/sample.jar"));
        Files.createDirectory(shop.file("shop-a"));
    }

    @AfterEach
    void stop() throws Exception {
        shop.close();
    }

    @Test
    void aServerWithoutItsDirectoryIsNamedAndGetsNoEndUntilItCommits() throws Exception {
        try (Chat chat = new Chat(); ServerProcess healthy = start("shop-a", chat);
                ServerProcess broken = start("shop-b", chat)) {
            healthy.awaitOutput("ready in");
            broken.awaitOutput("ready in");
            assertThat(broken.output()).doesNotContain("Exception in creating message-driven bean");
            orderUntil(() -> !chat.about("paused").isEmpty());
            int failures = Integer.parseInt(ofBroken("rolled_back"));
            orderUntil(() -> Integer.parseInt(ofBroken("rolled_back")) >= failures + 5);
            // The pause ends without a commit, because the other server has taken the failed messages.
            await().until(() -> ofBroken("flows").equals("t"));
            // An end would come before the notification of this later trouble.
            shop.queues().send("ORDERS.BOQ", List.of("other"));
            await().until(() -> !chat.about("backed_out").isEmpty());

            assertThat(chat.about("paused")).allSatisfy(text ->
                    assertThat(text).startsWith("firing").contains("on server shop-b (1 of 2 servers)"));
            assertThat(chat.about("failing")).noneMatch(text -> text.startsWith("resolved"));

            Files.createDirectory(shop.file("shop-b"));
            orderUntil(() -> chat.about("paused").stream().anyMatch(text -> text.startsWith("resolved")));

            assertThat(ofBroken("committed")).isNotEqualTo("0");
            await().untilAsserted(() -> assertThat(shop.run("ls shop-a; ls shop-b").lines())
                    .containsExactlyInAnyOrderElementsOf(orders));
        }
    }

    private void orderUntil(Callable<Boolean> condition) {
        ClerkTraffic.patiently().pollInterval(BETWEEN_ORDERS).until(() -> {
            // The healthy server could take every single order.
            List<String> two = List.of("order-" + orders.size(), "order-" + (orders.size() + 1));
            orders.addAll(two);
            shop.queues().send("ORDERS", two);
            return condition.call();
        });
    }

    private String ofBroken(String column) throws SQLException {
        return shop.database().query("select " + column + " from backstop_port where server in "
                + "(select id from backstop_server where name = 'shop-b')").get(0);
    }

    private ServerProcess start(String server, Chat chat) {
        shop.set("HOOK", chat.url());
        return shop.shell("name=" + server + " port=" + FreePorts.one() + "\n" + """
                grep '^create-jdbc' setup/console/payara.asadmin > $name.asadmin
                cat setup/production/{postgresql,payara}.asadmin >> $name.asadmin
                [ -f $name-preboot.asadmin ] || cp setup/production/preboot.asadmin $name-preboot.asadmin
                sh setup/production/payara-node-id.sh $name-preboot.asadmin
                sed "s/micro-production/micro-$name/; s|setup/production/preboot|$name-preboot|" \
                  setup/production/micro.args > $name.args
                java -Dbackstop.journal.dataSource=jdbc/journal -Dbackstop.journal.serverName=$name \
                  "-Dbackstop.webhook.url=$HOOK" -Dbackstop.webhook.afterSeconds=5 -Dshop.directory=$name @$name.args \
                  --port $port --postbootcommandfile $name.asadmin \
                  --addlibs deploy/postgresql.jar:deploy/backstop-postgresql.jar
                """).start();
    }
}
