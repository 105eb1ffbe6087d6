// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import io.github.backstop.testing.Waits;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Phaser;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broken connection leaves no dump file, and does not keep an application that is undeployed later. */
@Tag("client")
class BreakLeftoversTest {
    private static final int SESSIONS = 3;

    @TempDir
    Path home;

    /** Is in no part, so that it also runs on JDK 25, where an ended thread keeps its task. */
    @Tag("adapter")
    @Test
    void backstopsConsumerLeavesNothing() throws Exception {
        nothingIsLeft(Consumers.MARKING, 10);
    }

    @Tag("adapter")
    @ParameterizedTest
    @CsvSource({"ASF, 10", "NON_ASF, 10", "SELECTING, 10", "ASF, 1", "NON_ASF, 1", "MARKING, 1"})
    void nothingIsLeft(Consumers consumer, int conversations) throws Exception {
        Path log = home.resolve("log");
        Process server = ChildJvm.of(Server.class, home, List.of(), consumer.name(), String.valueOf(conversations))
                .redirectOutput(log.toFile()).start();
        try {
            int status = server.waitFor();
            String output = Files.readString(log);
            assertThat(status).as("%s", output.substring(Math.max(0, output.indexOf("Exception in thread")))).isZero();
        } finally {
            server.destroyForcibly().onExit().join();
        }
        try (Stream<Path> files = Files.walk(home)) {
            assertThat(files.map(Path::toString)).noneMatch(name -> name.endsWith(".FDC"));
        }
    }

    /** Has a JVM of its own, in which no dump is suppressed and no other test has left a bean. */
    static final class Server {
        public static void main(String[] arguments) throws Exception {
            Waits.setDefaults();
            try (Site site = new Site("DEFINE QLOCAL(Q1)\nDEFINE CHANNEL(APP) CHLTYPE(SVRCONN) SHARECNV("
                    + arguments[1] + ")"); Wire wire = new Wire(site.queueManager().port())) {
                site.adapter().setPort(String.valueOf(wire.port()));
                site.adapter().setChannel("APP");
                breakAndUndeploy(site, wire, Consumers.valueOf(arguments[0]));
                await().untilAsserted(() -> assertThat(LiveObjects.of(TestBean.class)).as("beans kept").isZero());
            }
        }

        /** Breaks the connection first between deliveries, and then during them. */
        private static void breakAndUndeploy(Site site, Wire wire, Consumers consumer) throws Exception {
            Phaser allBusy = new Phaser(SESSIONS) {
                @Override
                protected boolean onAdvance(int phase, int parties) {
                    if (phase == 1) {
                        wire.cut();
                    }
                    return phase == 1;
                }
            };
            TestBean bean = TestBean.forgetful("bean", (message, transaction) -> Waits.meet(allBusy));
            ListenerPortMXBean port = site.start("port", bean, consumer.with(spec -> {
                spec.setMaximumSessions(String.valueOf(SESSIONS));
                spec.setMaximumRetries("-1");
            }));
            site.send(Service.numbered("first", SESSIONS));
            await().until(() -> port.getCommitted() == SESSIONS);
            long connections = wire.accepted();
            wire.cut();
            await().until(() -> wire.accepted() > connections && port.getState().equals("STARTED"));
            site.send(Service.numbered("second", SESSIONS));
            await().until(() -> port.getCommitted() == 2 * SESSIONS);
            site.deactivateAll();
            bean.undeploy();
        }
    }
}
