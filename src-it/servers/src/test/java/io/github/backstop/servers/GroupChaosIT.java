// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.qmgr.ClientChannel;
import io.github.backstop.qmgr.ClientChannelTable;
import io.github.backstop.servers.booking.Booking;
import io.github.backstop.servers.booking.GroupBooking;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Exactly-once delivery on Payara from a group of two members, behind a first host that is frozen. A member is killed
 * during a commit, and then that member and the server together. See docs/reference/reliability.md.
 */
@Tag("chaos")
class GroupChaosIT {
    private static final int BATCH = 10;

    private final List<String> sent = new ArrayList<>();
    private Site site;
    private ServerProcess server;

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    void eachInputIsBookedAndAnsweredOnceOrMovedOnItsOwnMember() throws Exception {
        int firstPort = FreePorts.one();
        int secondPort = FreePorts.one();
        site = Site.prepare("GroupChaosIT", System.getProperty("servers.client"), firstPort, List.of());
        // the system accepts its connections, and nobody answers them
        try (ServerSocket frozen = new ServerSocket(0, 500, InetAddress.getLoopbackAddress());
                ChaosNetwork network = new ChaosNetwork(secondPort);
                ChaosDatabase database = new ChaosDatabase();
                ChaosQueueManager first = new ChaosQueueManager(site, firstPort, "QM1");
                ChaosQueueManager second = new ChaosQueueManager(site, secondPort, "QM2")) {
            first.start();
            second.start();
            install(database, List.of(frozen.getLocalPort(), firstPort, network.port()));
            awaitBooking(first, database);
            awaitBooking(second, database);

            try (ChaosNetwork.Trap commit = network.hold(ChaosNetwork.Step.COMMIT, false, 3)) {
                feedUntil(second, commit::isHolding);
                second.kill();
                network.cut();
            }
            awaitBooking(first, database);
            second.start();
            awaitBooking(second, database);

            try (ChaosNetwork.Trap commit = network.hold(ChaosNetwork.Step.COMMIT, false, 3)) {
                feedUntil(second, commit::isHolding);
                killServer();
                second.kill();
                network.cut();
            }
            restartServer();
            soon().until(() -> server.output().lines()
                    .anyMatch(line -> line.contains("BSTP0441W") && line.contains("QM2.active")));
            second.start();
            awaitBooking(first, database);
            awaitBooking(second, database);

            soon().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> check(database, List.of(first, second)));
        } finally {
            if (server != null) {
                server.kill();
            }
        }
    }

    private void install(ChaosDatabase database, List<Integer> ports) throws Exception {
        Path table = site.directory().resolve("group.json");
        new ClientChannelTable(ports.stream().map(port -> new ClientChannel("SYSTEM.DEF.SVRCONN", "SHOP",
                List.of("127.0.0.1(" + port + ")"), 0, ClientChannel.Affinity.PREFERRED, ClientChannel.Reconnect.NO,
                "", "")).toList()).write(table);
        ChaosDatabase.copyLibraries(site);
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(site.directory().resolve("chaos.jar")))) {
            for (Class<?> bean : List.of(Booking.class, GroupBooking.class)) {
                String name = bean.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(name));
                try (InputStream in = bean.getResourceAsStream("/" + name)) {
                    in.transferTo(jar);
                }
            }
        }
        Payara payara = new Payara();
        server = payara.launch(site);
        payara.configure(site, site.guide("chaos/group.asadmin", "chaos.asadmin",
                "DATABASE_PORT", String.valueOf(database.port()),
                "queueManager=QM1", "queueManager=*SHOP:addressTimeout=5:ccdtURL=file\\\\:" + table));
    }

    private void killServer() throws IOException {
        ProcessHandle java = server.java();
        server.kill();
        soon().until(() -> java.info().command().isEmpty());
        Path log = site.directory().resolve("server.log");
        Files.move(log, log.resolveSibling("server-1.log"));
        Files.createFile(log);
    }

    private void restartServer() {
        server = new Command(site.directory(), "server", "bash", Site.server("payara").resolve("bin/asadmin"),
                "start-domain", "--verbose", "--domaindir", site.directory().resolve("domains"), "domain1").start();
    }

    private String send(ChaosQueueManager member) throws Exception {
        String text = "";
        for (int i = 0; i < BATCH; i++) {
            text = member.name() + "-" + sent.size() + (i == 0 ? "-poison" : "");
            member.put("MARKING", text, new byte[CMQC.MQ_MSG_ID_LENGTH]);
            sent.add(text);
        }
        member.commit();
        return text;
    }

    private void feedUntil(ChaosQueueManager member, Callable<Boolean> done) {
        soon().until(() -> {
            if (member.depth("MARKING") < BATCH) {
                send(member);
            }
            return done.call();
        });
    }

    private void awaitBooking(ChaosQueueManager member, ChaosDatabase database) throws Exception {
        String last = send(member);
        soon().alias(last + " is booked").until(() -> database.hasRow(last));
    }

    private void check(ChaosDatabase database, List<ChaosQueueManager> members) throws Exception {
        List<String> moved = new ArrayList<>();
        List<String> replies = new ArrayList<>();
        for (ChaosQueueManager member : members) {
            assertThat(member.depth("MARKING")).as("left on %s", member.name()).isZero();
            assertThat(member.inDoubt()).as("in doubt at %s", member.name()).isEmpty();
            assertThat(member.texts("BACKOUT")).allMatch(text -> text.startsWith(member.name()));
            moved.addAll(member.texts("BACKOUT"));
            replies.addAll(member.texts("REPLIES"));
        }
        List<String> good = sent.stream().filter(text -> !text.endsWith("poison")).toList();
        assertThat(database.inDoubt()).isEmpty();
        assertThat(database.rows()).containsExactlyInAnyOrderElementsOf(good);
        assertThat(replies).containsExactlyInAnyOrderElementsOf(good);
        assertThat(moved).containsExactlyInAnyOrderElementsOf(
                sent.stream().filter(text -> text.endsWith("poison")).toList());
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread().atMost(Duration.ofMinutes(4));
    }
}
