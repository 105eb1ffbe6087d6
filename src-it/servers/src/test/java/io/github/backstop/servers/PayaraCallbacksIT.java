// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.servers.sequences.Callback;
import io.github.backstop.servers.sequences.MappedUserBean;
import io.github.backstop.servers.sequences.UnshareableBean;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.QuickUsers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A transaction's callbacks send through resource references, which the table of beans does not use. */
@Tag("beans")
class PayaraCallbacksIT {

    private static final String MAPPED = "MAPPED";
    private static final String UNSHAREABLE = "UNSHAREABLE";
    private static final String MQSC = Stream.of(MAPPED, MappedUserBean.INSIDE, MappedUserBean.LATE, UNSHAREABLE,
            UnshareableBean.INSIDE, UnshareableBean.AFTER).map("DEFINE QLOCAL(%s)\n"::formatted).collect(joining())
            + """
            DEFINE AUTHINFO(RULES) AUTHTYPE(IDPWOS) CHCKCLNT(REQUIRED) ADOPTCTX(YES)
            ALTER QMGR CONNAUTH(RULES) CHLAUTH(DISABLED)
            REFRESH SECURITY TYPE(CONNAUTH)
            """;
    private static final String REFERENCE = """
            <resource-ref>
              <res-ref-name>mapped</res-ref-name><jndi-name>jms/backstop</jndi-name>
              <default-resource-principal><name>mapped</name><password>secret</password></default-resource-principal>
            </resource-ref>""";

    @ParameterizedTest
    @EnumSource(names = {"PAYARA_6", "PAYARA_7"})
    void eachSendArrivesAsTheRightUser(BeanServer product, @TempDir Path directory) throws Exception {
        EmbeddedQueueManager.Builder queueManager = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
                QuickUsers.line("ledger", "mqm", "ledger"), QuickUsers.line("mapped", "mqm", "secret")).mqsc(MQSC);
        String commands = FurtherPools.of(product) + "deploy " + writeBeans(directory) + "\n";
        try (ChaosDatabase database = new ChaosDatabase();
                ClientQueues queues = new ClientQueues("QM1", queueManager.port(0).start());
                ServerProcess server = product.start(new Archive().text("index.html", ""), List.of(), queues.port(),
                        database.port(), new BeanServer.Additions(FreePorts.one(), commands))) {
            queues.signOn("ledger", "ledger");
            sendWithoutSharing(queues, product.poolSize());
            sendOftenInOneCallback(queues);
            sendAsAMappedUser(queues, server);
        }
    }

    /** In a WAR, the call that a delivery's thread inherits would find the references. */
    private static Path writeBeans(Path directory) throws IOException {
        String name = "<ejb-name>" + MAPPED + "</ejb-name>";
        return new Archive().classes("", MappedUserBean.class, UnshareableBean.class, Callback.class)
                .text("META-INF/ejb-jar.xml", BeanDescriptors.ejbJar(Stream.of(
                        BeanDescriptors.bean(MAPPED, MappedUserBean.class, "Container", "maximumSessions=1"),
                        BeanDescriptors.bean(UNSHAREABLE, UnshareableBean.class, "Bean", "maximumSessions=1"))))
                .text("META-INF/glassfish-ejb-jar.xml",
                        BeanDescriptors.glassFish(List.of(MAPPED, UNSHAREABLE)).replace(name, name + REFERENCE))
                .write(directory.resolve("references.jar"));
    }

    /** The first delivery opens the kept session, and its end takes that session's connection. */
    private static void sendAsAMappedUser(ClientQueues queues, ServerProcess server) {
        List<String> expected = List.of("kept after by mapped", "kept after by mapped", "kept before by mapped",
                "kept after, also inside by mapped", "kept before, also inside by mapped", "fresh after by ledger",
                "fresh before by ledger", "fresh after, also inside by ledger", "fresh before, also inside by ledger",
                "kept after by mapped");
        queues.send(MAPPED, expected.stream().map(line -> line.replaceAll(" by .*", "")).toList());
        // The port has one session, so a callback is over when the next message has gone.
        queues.send(MAPPED, List.of("fresh last"));
        await().until(() -> queues.depth(MAPPED) == 0 || server.output().contains("ClassCastException"));

        assertThat(server.output()).doesNotContain("ClassCastException");
        assertThat(queues.textsAndUsers(MappedUserBean.LATE)).startsWith(expected.toArray(String[]::new));
        assertThat(queues.textsAndUsers(MappedUserBean.INSIDE)).hasSize(4)
                .allMatch(line -> line.endsWith(" by mapped"));
    }

    /** A connection that stayed out of its pool would empty that before the last round. */
    private static void sendWithoutSharing(ClientQueues queues, int poolSize) {
        List<String> texts = Collections.nCopies(poolSize + 1, List.of("XA commit", "LOCAL commit", "LOCAL rollback"))
                .stream().flatMap(List::stream).toList();
        queues.send(UNSHAREABLE, texts);
        await().until(() -> queues.depth(UNSHAREABLE) == 0);

        assertThat(queues.texts(UnshareableBean.AFTER)).isEqualTo(texts);
        assertThat(queues.texts(UnshareableBean.INSIDE))
                .isEqualTo(texts.stream().filter(text -> text.endsWith("commit")).toList());
    }

    private static void sendOftenInOneCallback(ClientQueues queues) {
        for (String text : List.of("XA commit often", "LOCAL commit often", "LOCAL rollback often")) {
            queues.send(UNSHAREABLE, List.of(text));
            await().until(() -> queues.depth(UNSHAREABLE) == 0);
            assertThat(queues.texts(UnshareableBean.AFTER)).filteredOn(text::equals).hasSize(UnshareableBean.OFTEN);
        }
    }
}
