// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.sequences.AuditingBean;
import io.github.backstop.servers.sequences.CarelessSingleton;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Beans that keep a session end without closing it, more often than their pools have connections. */
@Tag("beans")
class PayaraEndedBeansIT {

    private static final String PORT = "ORDERS";
    private static final int POOL_SIZE = 2;
    private static final int DEPLOYMENTS = POOL_SIZE + 3;
    private static final String POOL_IS_EMPTY = "In-use connections equal max-pool-size";
    private static final String MQSC = Stream.of(PORT, AuditingBean.AUDIT, CarelessSingleton.NOTICES,
            CarelessSingleton.EMPTY).map("DEFINE QLOCAL(%s)\n"::formatted).collect(joining());

    @ParameterizedTest
    @EnumSource(names = {"PAYARA_6", "PAYARA_7"})
    void theirConnectionsReturn(BeanServer product, @TempDir Path directory) throws Exception {
        Path singleton = new Archive().classes("", CarelessSingleton.class).write(directory.resolve("singleton.jar"));
        String commands = pool("sending", "XATransaction") + pool("reading", "XATransaction")
                + pool("plain", "NoTransaction") + pool("audit", "NoTransaction")
                + ("deploy --name singleton " + singleton + "\nundeploy singleton\n").repeat(DEPLOYMENTS)
                + "deploy " + writeAuditingBean(directory) + "\n";
        try (ChaosDatabase database = new ChaosDatabase(); ClientQueues queues = new ClientQueues("QM1", MQSC);
                ServerProcess server = product.start(new Archive().text("index.html", ""), List.of(), queues.port(),
                        database.port(), new BeanServer.Additions(FreePorts.one(), commands))) {
            List<String> orders = IntStream.rangeClosed(1, 40)
                    .mapToObj(number -> number + (number % 4 == 0 ? AuditingBean.FAILS_ONCE : "")).toList();
            int logged = server.output().length();
            queues.send(PORT, orders);
            await().until(() -> queues.depth(PORT) == 0 || server.output().indexOf(POOL_IS_EMPTY, logged) >= 0);

            SoftAssertions all = new SoftAssertions();
            all.assertThat(queues.depth(AuditingBean.AUDIT)).as("records, one for each delivery").isEqualTo(50);
            for (String pool : CarelessSingleton.POOLS) {
                all.assertThat(Collections.frequency(queues.texts(CarelessSingleton.NOTICES), pool))
                        .as("deployments that got a connection of the pool " + pool).isEqualTo(DEPLOYMENTS);
            }
            all.assertAll();
            assertThat(server.output()).doesNotContain(POOL_IS_EMPTY);
        }
    }

    private static String pool(String name, String transactions) {
        return """
                create-connector-connection-pool --raname backstop --connectiondefinition \
                jakarta.jms.ConnectionFactory --steadypoolsize 0 --poolresize 1 --maxpoolsize %d --maxwait 1000 \
                --transactionsupport %s %s
                create-connector-resource --poolname %3$s jms/%3$s
                """.formatted(POOL_SIZE, transactions, name);
    }

    private static Path writeAuditingBean(Path directory) throws IOException {
        return new Archive().classes("", AuditingBean.class)
                .text("META-INF/ejb-jar.xml", BeanDescriptors.ejbJar(Stream.of(BeanDescriptors.bean(PORT,
                        AuditingBean.class, "Container", "keepOrder=false redeliveryDelay=50 outagePause=1"))))
                .text("META-INF/glassfish-ejb-jar.xml", BeanDescriptors.glassFish(List.of(PORT)))
                .write(directory.resolve("audit.jar"));
    }
}
