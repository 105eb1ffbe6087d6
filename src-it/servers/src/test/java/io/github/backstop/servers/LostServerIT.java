// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.ChaosNetwork.Step;
import io.github.backstop.servers.booking.AcceptingBean;
import io.github.backstop.testing.FreePorts;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Kills a Liberty at each point of a two-phase commit, deletes its log, and follows docs/reference/lost-server.md. */
@Tag("recovery")
@Timeout(value = 30, unit = TimeUnit.MINUTES) // many starts; each step has a limit of its own
class LostServerIT {
    private static final String SERVERS = "wlp/usr/servers/";

    /** The branches that a kill has left, and the order's rows in the end. */
    private record Result(String point, int inQueueManager, int inDatabase, int rows) {
        int branches() {
            return inQueueManager + inDatabase;
        }
    }

    private final int httpPort = FreePorts.one();
    private final List<Result> results = new ArrayList<>();
    private Installation shop;
    private PreparedBranches branches;
    private ConsoleAccess living;
    private SlowCommits livingToDatabase;
    private SlowCommits toDatabase;
    private ChaosNetwork toQueueManager;

    @BeforeEach
    void install() throws Exception {
        shop = new Installation("LostServerIT", Distribution.ZIP);
        branches = new PreparedBranches(shop);
        living = shop.console(httpPort);
        livingToDatabase = new SlowCommits(shop.database().port());
        toDatabase = new SlowCommits(shop.database().port());
        toQueueManager = new ChaosNetwork(shop.queues().port());
        Files.move(shop.install("liberty"), shop.file("wlp"));
        new Archive().classes("", AcceptingBean.class).write(shop.file("deploy/sample.jar"));
        shop.queues().mqsc("""
                DEFINE QLOCAL(REPLIES)
                SET AUTHREC PROFILE('REPLIES') OBJTYPE(QUEUE) PRINCIPAL('orders') AUTHADD(PUT,INQ)""");
        String server = Files.readString(shop.file("setup/production/liberty.xml"))
                .replace("SampleBean", "AcceptingBean").replace("</server>", """
                <include location="${BACKSTOP_HOME}/setup/production/postgresql.xml"/>
                <jmsQueue jndiName="jms/replies"><properties.backstop baseQueueName="REPLIES"/></jmsQueue>
                <applicationManager startTimeout="5m"/>
                </server>""");
        shop.site().write(server.replace("9080", String.valueOf(httpPort)), SERVERS + "living/server.xml");
        // The relay cannot read TLS, and a console would only slow the starts down.
        shop.site().write(server.replace("9080", "-1").replaceAll(" ssl\\w+=\"[^\"]*\"", "")
                .replaceAll(".*(no-rar|restfulWS|appSecurity|servlet).*", ""), SERVERS + "lost/server.xml");
    }

    @AfterEach
    void stop() throws Exception {
        branches.close();
        toQueueManager.close();
        toDatabase.close();
        livingToDatabase.close();
        shop.close();
    }

    @Test
    void theManualsChoiceLosesNothingWhereverTheServerDied() throws Exception {
        try (ServerProcess server = start("living", "DB_PORT=" + livingToDatabase.port())) {
            server.awaitOutput("CWWKF0011I");
            await().untilAsserted(() -> assertThat(living.run("show LP.ORDERS")).contains("state: STARTED"));
            for (String statement : List.of(SlowCommits.PREPARE, SlowCommits.COMMIT)) {
                toDatabase.hold(statement);
                // In upper case, the relay would take the order's row for the statement.
                loseAServer("before the database's " + statement.toLowerCase(Locale.ROOT), toDatabase::isHolding);
                toDatabase.release();
            }
            for (Step step : List.of(Step.PREPARE, Step.COMMIT)) {
                try (ChaosNetwork.Trap request = toQueueManager.hold(step, false, 0)) {
                    loseAServer("before MQ's " + step, request::isHolding);
                }
                try (ChaosNetwork.Trap reply = toQueueManager.hold(step, true, 0)) {
                    loseAServer("after MQ's " + step, reply::isHolding);
                }
            }
            loseAServerThatCommittedOnlyTheRow();
        }

        shop.site().write(results.toString(), "results.txt");
        assertThat(results).anyMatch(result -> result.branches() == 2)
                .anyMatch(result -> result.inQueueManager() == 0 && result.inDatabase() == 1)
                .anyMatch(result -> result.inQueueManager() == 1 && result.inDatabase() == 0);
        for (Result result : results) {
            boolean mayRepeat = result.branches() == 1;
            assertThat(result.rows()).as(result.toString()).isBetween(1, mayRepeat ? 2 : 1);
        }
        assertThat(shop.queues().texts("REPLIES")).hasSize(2 * results.size());
        assertThat(shop.queues().depth("ORDERS.BOQ")).isZero();
    }

    /** Liberty prepares MQ's branch last and commits it first, so only a network fault leaves that branch alone. */
    private void loseAServerThatCommittedOnlyTheRow() throws Exception {
        String order = "cut off from MQ";
        try (ChaosNetwork.Trap request = toQueueManager.hold(Step.COMMIT, false, 0)) {
            loseAServer(order, () -> {
                if (request.isHolding()) {
                    toQueueManager.refuse(true);
                    toQueueManager.cut();
                }
                return shop.rows().contains(order);
            });
        }
    }

    private void loseAServer(String order, Callable<Boolean> isAtThePoint) throws Exception {
        living.run("stop LP.ORDERS --this-server");
        await().untilAsserted(() -> assertThat(living.run("show LP.ORDERS")).contains("state: STOPPED"));
        shop.queues().send("ORDERS", List.of(order));
        try (ServerProcess server = start("lost", "DB_PORT=" + toDatabase.port()
                + " MQ_CHANNEL=SYSTEM.DEF.SVRCONN MQ_ADDRESSES='127.0.0.1(" + toQueueManager.port() + ")'")) {
            server.awaitOutput("CWWKF0011I");
            await().until(isAtThePoint);
            server.kill();
            await().until(server::hasEnded);
        }
        toDatabase.cut();
        toQueueManager.cut();
        shop.run("cd " + SERVERS + "lost; rm -r tranlog; rm -rf backstop");

        int inQueueManager = 0;
        int inDatabase = 0;
        for (String id : findLostTransactions("beside " + order)) {
            inQueueManager += branches.inQueueManager(id).size();
            inDatabase += branches.inDatabase(id).size();
            branches.settle(id);
        }

        await().until(() -> shop.queues().depth("ORDERS") == 0 && branches.globalIds().isEmpty());
        assertThat(shop.rows()).containsOnlyOnce("beside " + order);
        results.add(new Result(order, inQueueManager, inDatabase, Collections.frequency(shop.rows(), order)));
    }

    /** Lists twice. The first list also has a transaction of the living server, which must be left alone. */
    private Set<String> findLostTransactions(String livingOrder) throws Exception {
        Set<String> lost = branches.globalIds();
        livingToDatabase.hold(SlowCommits.COMMIT);
        shop.queues().send("ORDERS", List.of(livingOrder));
        living.run("start LP.ORDERS --this-server");
        await().until(livingToDatabase::isHolding);
        Set<String> listed = branches.globalIds();
        assertThat(listed).hasSize(lost.size() + 1);

        livingToDatabase.release();
        await().until(() -> shop.rows().contains(livingOrder));
        await().until(() -> living.get("metrics").body().contains("active_deliveries{port=\"LP.ORDERS\"} 0"));
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> living.run("check --fleet"));
        listed.retainAll(branches.globalIds());

        assertThat(listed).isEqualTo(lost);
        return listed;
    }

    private ServerProcess start(String name, String variables) {
        return shop.shell(variables + " wlp/bin/server run " + name).start();
    }
}
