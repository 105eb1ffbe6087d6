// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.servers.sequences.Callback;
import io.github.backstop.servers.sequences.MappedUserBean;
import io.github.backstop.testing.FreePorts;
import io.github.backstop.testing.QuickUsers;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A delivery's callbacks run outside the bean, where Payara loses or misreads the bean's resource reference. */
@Tag("beans")
class PayaraCallbacksIT {

    private static final String PORT = "MAPPED";
    private static final String MQSC = """
            DEFINE QLOCAL(%s)
            DEFINE QLOCAL(%s)
            DEFINE QLOCAL(%s)
            DEFINE AUTHINFO(RULES) AUTHTYPE(IDPWOS) CHCKCLNT(REQUIRED) ADOPTCTX(YES)
            ALTER QMGR CONNAUTH(RULES) CHLAUTH(DISABLED)
            REFRESH SECURITY TYPE(CONNAUTH)
            """.formatted(PORT, MappedUserBean.INSIDE, MappedUserBean.LATE);
    private static final String REFERENCE = """
            <resource-ref>
              <res-ref-name>mapped</res-ref-name><jndi-name>jms/backstop</jndi-name>
              <default-resource-principal><name>mapped</name><password>secret</password></default-resource-principal>
            </resource-ref>""";
    /** The first delivery opens the kept session, and its end takes that session's connection. */
    private static final List<String> EXPECTED = List.of("kept after by mapped", "kept after by mapped",
            "kept before by mapped", "kept after, also inside by mapped", "kept before, also inside by mapped",
            "fresh after by ledger", "fresh before by ledger", "fresh after, also inside by mapped",
            "fresh before, also inside by ledger", "kept after by mapped");

    @Test
    void aCallbackHasTheUserOfItsSessionOrItsTransaction(@TempDir Path directory) throws Exception {
        // In a WAR, the call that a delivery's thread inherits would find the reference.
        Path jar = new Archive().classes("", MappedUserBean.class, Callback.class)
                .text("META-INF/ejb-jar.xml", BeanDescriptors.ejbJar(Stream.of(
                        BeanDescriptors.bean(PORT, MappedUserBean.class, "Container", "maximumSessions=1"))))
                .text("META-INF/glassfish-ejb-jar.xml",
                        BeanDescriptors.glassFish(List.of(PORT)).replace("</ejb-name>", "</ejb-name>" + REFERENCE))
                .write(directory.resolve("mapped.jar"));
        EmbeddedQueueManager.Builder queueManager = QuickUsers.add(EmbeddedQueueManager.named("QM1")::users,
                QuickUsers.line("ledger", "mqm", "ledger"), QuickUsers.line("mapped", "mqm", "secret")).mqsc(MQSC);
        try (ChaosDatabase database = new ChaosDatabase();
                ClientQueues queues = new ClientQueues("QM1", queueManager.port(0).start());
                ServerProcess server = BeanServer.PAYARA_6.start(new Archive().text("index.html", ""), List.of(),
                        queues.port(), database.port(),
                        new BeanServer.Additions(FreePorts.one(), "deploy " + jar + "\n"))) {
            queues.signOn("ledger", "ledger");
            // The port has one session, so a callback is over when the next message has gone.
            queues.send(PORT, EXPECTED.stream().map(line -> line.replaceAll(" by .*", "")).toList());
            queues.send(PORT, List.of("fresh last"));
            await().until(() -> queues.depth(PORT) == 0 || server.output().contains("ClassCastException"));

            assertThat(server.output()).doesNotContain("ClassCastException");
            assertThat(queues.textsAndUsers(MappedUserBean.LATE)).startsWith(EXPECTED.toArray(String[]::new));
            assertThat(queues.textsAndUsers(MappedUserBean.INSIDE)).hasSize(4)
                    .allMatch(line -> line.endsWith(" by mapped"));
        }
    }
}
