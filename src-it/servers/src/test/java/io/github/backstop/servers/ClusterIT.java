// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.testing.FreePorts;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.json.JSONArray;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.postgresql.Driver;

/** stopScope=CLUSTER: two servers in processes of their own, with one port each on one queue of one queue manager. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("servers")
class ClusterIT {
    private static final String PASSWORD = "only-for-this-test";

    private static final String QUEUE = "ORDERS";
    private static final String POISON = "throw on both";

    /** A server with what is seen of it. */
    private record Member(ServerProcess server, ServerPorts ports, ServerPort port, ConsoleAccess console) {
        static Member of(ServerProcess server, ConsoleAccess console) {
            PayaraMicro.awaitStart(server);
            ServerPorts ports = ServerPorts.of(server.java());
            return new Member(server, ports, ports.port("LP.ORDERS"), console);
        }

        List<JSONObject> history(String query) throws Exception {
            JSONArray entries = console.json("api/history?" + query).getJSONArray("entries");
            return IntStream.range(0, entries.length()).mapToObj(entries::getJSONObject).toList();
        }

        void end() {
            ports.close();
            server.close();
        }
    }

    private ChaosDatabase database;
    private ClientQueues queues;
    private Member one;
    private Member two;

    @BeforeAll
    void start() throws Exception {
        database = new ChaosDatabase();
        queues = new ClientQueues("QM1", ServerContract.DEFINITIONS);
        Supplier<Member> first = launch("one");
        Supplier<Member> second = launch("two");
        one = first.get();
        two = second.get();
    }

    @AfterAll
    void end() throws Exception {
        for (Member member : new Member[] {one, two}) {
            if (member != null) {
                member.end();
            }
        }
        if (queues != null) {
            queues.close();
        }
        if (database != null) {
            database.close();
        }
    }

    /** Starts a server whose console writes to the shared journal. The result waits for it. */
    private Supplier<Member> launch(String name) throws Exception {
        Site site = Site.prepare("ClusterIT", System.getProperty("servers.client"), queues.port(), List.of());
        try (FileSystem ear = FileSystems.newFileSystem(site.add("backstop-no-rar.ear"))) { // Micro deploys no EAR
            Files.copy(ear.getPath("backstop-console.war"), site.directory().resolve("backstop-console.war"));
        }
        Files.copy(Path.of(Driver.class.getProtectionDomain().getCodeSource().getLocation().toURI()),
                site.directory().resolve("postgresql.jar"));
        site.write("AS_ADMIN_USERPASSWORD=" + PASSWORD, "password");
        String commands = PayaraMicro.SET_NODE_ID + "copied\n"
                + Files.readString(site.guide("micro/cluster.asadmin", "cluster.asadmin"))
                + Files.readString(site.guide("payara/journal.asadmin", "journal.asadmin",
                        "localhost:portNumber=5432:databaseName=backstop:user=backstop",
                        "127.0.0.1:portNumber=" + database.port() + ":databaseName=postgres:user=ledger")) + """
                create-system-properties backstop.journal.serverName=%s
                create-file-user --passwordfile password --groups backstop-operator %s
                deploy --contextroot /backstop backstop-console.war
                """.formatted(name, DeadLettersContract.USER);
        int http = FreePorts.one();
        ServerProcess server = PayaraMicro.launch(site, site.write(commands, "all.asadmin"), http);
        return () -> Member.of(server, new ConsoleAccess(http, DeadLettersContract.USER,
                site.write(PASSWORD, "console-password")));
    }

    /** Both consoles list every failed delivery of the message that failed last, whichever server it failed on. */
    private void awaitSharedHistory(long deliveries, String... servers) {
        String query = "kind=FAILURE&messageId=" + one.port().text("LastFailedMessageId");
        for (Member member : List.of(one, two)) {
            await().ignoreExceptions().untilAsserted(() -> assertThat(member.history(query)).hasSize((int) deliveries)
                    .allMatch(entry -> entry.getString("text").startsWith("java.lang.IllegalArgumentException: "
                            + "cannot work with " + POISON))
                    .extracting(entry -> entry.getString("server")).containsOnly(servers));
        }
    }

    private static void awaitState(Member member, String state) {
        await().untilAsserted(() -> assertThat(member.port().state()).as(() -> member.port().text("Reason") + '\n'
                + member.server().output()).isEqualTo(state));
    }

    /** Both started, and each reaches the other. */
    private void awaitBoth() {
        for (Member member : List.of(one, two)) {
            awaitState(member, "STARTED");
            await().untilAsserted(() -> assertThat(member.port().text("Cluster"))
                    .endsWith("topic Backstop/Ports/LP.ORDERS: connected"));
        }
    }

    private long delivered() {
        return one.port().number("Delivered") + two.port().number("Delivered");
    }

    private void awaitBackoutCountOf(long deliveries) {
        await().untilAsserted(() -> assertThat(queues.backoutCounts(QUEUE)).containsExactly((int) deliveries));
    }

    /** C4. An operator's start, and another if a stop of the other server was still on its way. */
    private void deliverOnceMore(Member member, long expected) {
        member.port().start();
        await().until(() -> {
            boolean stoppedByTheOther = member.port().state().equals("STOPPED")
                    && member.port().text("StoppedBy").equals("MEMBER");
            boolean done = delivered() == expected;
            if (stoppedByTheOther && !done) {
                member.port().start();
            }
            return done;
        });
        awaitState(member, "STOPPED");
    }

    @Test
    void aPoisonMessageStopsBothAndItsCountIsTheSumOfWhatEachHasDelivered() {
        awaitBoth();
        long before = delivered();
        queues.send(QUEUE, List.of(POISON));

        awaitState(one, "STOPPED");
        awaitState(two, "STOPPED");
        assertThat(List.of(one.port().text("StoppedBy"), two.port().text("StoppedBy"))).contains("POISON")
                .isSubsetOf("POISON", "MEMBER");
        long first = delivered() - before;
        assertThat(first).as("one more where it was delivered on the other when the first stopped").isBetween(3L, 4L);
        awaitBackoutCountOf(first);

        deliverOnceMore(one, before + first + 1);
        awaitBackoutCountOf(first + 1);
        deliverOnceMore(two, before + first + 2);
        awaitBackoutCountOf(first + 2);
        awaitSharedHistory(first + 2, "one", "two");
        // Both have begun a transaction by now, and they have the same node id.
        await().untilAsserted(() -> assertThat(one.console().attempt("check --fleet").out())
                .contains("ERROR SHARED_NODE_ID, server (on one)", "ERROR SHARED_NODE_ID, server (on two)",
                        "xa-servername"));

        queues.take(QUEUE, POISON);
        await().untilAsserted(() -> {
            one.port().startEverywhere(); // again, if a stop of the other was still on its way
            assertThat(List.of(one.port().state(), two.port().state())).containsOnly("STARTED");
        });
        List<String> good = IntStream.range(0, 20).mapToObj(number -> "good " + number).toList();
        queues.send(QUEUE, good);
        await().untilAsserted(() -> assertThat(queues.depth(QUEUE)).isZero());
        await().untilAsserted(() -> assertThat(delivered() - before).isEqualTo(first + 2 + good.size()));
    }

    @Test
    void aServerThatWasDownObeysWhenItStartsUntilAnOperatorStartsIt() throws Exception {
        awaitBoth();
        two.end();
        two = null;
        queues.send(QUEUE, new ArrayList<>(List.of(POISON, "good behind it")));
        awaitState(one, "STOPPED");
        assertThat(one.port().text("StoppedBy")).isEqualTo("POISON");
        await().untilAsserted(() -> assertThat(queues.backoutCounts(QUEUE)).containsExactly(3, 0));

        two = launch("two").get();
        awaitSharedHistory(3, "one");
        await().untilAsserted(() -> assertThat(two.port().text("StoppedBy")).as(() -> two.port().text("Reason"))
                .isEqualTo("MEMBER"));
        assertThat(two.port().text("Reason")).contains("was stopped (POISON, ", "3 failed deliveries of message "
                + one.port().text("LastFailedMessageId"));
        assertThat(two.port().number("Delivered")).isZero();
        assertThat(queues.backoutCounts(QUEUE)).containsExactly(3, 0);

        queues.take(QUEUE, POISON);
        two.port().start();
        awaitState(two, "STARTED");
        await().untilAsserted(() -> assertThat(queues.depth(QUEUE)).isZero());
        assertThat(one.port().state()).as("a start is that of one server").isEqualTo("STOPPED");
        one.port().start();
        awaitBoth();
    }
}
