// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.Wire;
import jakarta.resource.ResourceException;
import java.net.ConnectException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two ports on an exclusive queue stand for the same port on two servers. */
@Tag("client")
class StandbyTest {
    private final Site site = new Site("DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ) DEFSOPT(EXCL)");
    private final List<String> processed = new CopyOnWriteArrayList<>();
    private volatile String failing = "";

    @AfterEach
    void close() {
        site.close();
    }

    private ListenerPortMXBean activate(String name, Consumer<BackstopActivationSpec> values) throws ResourceException {
        return site.activate(name, TestBean.transacted(name, (message, transaction) -> {
            String body = message.getBody(String.class);
            if (body.equals(failing)) {
                throw new IllegalStateException("not now", new ConnectException());
            }
            processed.add(body);
        }), values.andThen(spec -> spec.setRecoveryRetries("1")));
    }

    private static Consumer<BackstopActivationSpec> settings(String kind) {
        return switch (kind) {
            case "production" -> spec -> spec.setProfile("production");
            case "engine" -> spec -> spec.setEngine("BACKSTOP");
            default -> Consumers.valueOf(kind).with(spec -> { });
        };
    }

    /** Returns the one that delivers first. */
    private static List<ListenerPortMXBean> awaitRoles(ListenerPortMXBean one, ListenerPortMXBean other) {
        await().until(() -> one.getState().equals("STARTED") && other.getState().equals("STARTED")
                && one.isStandby() != other.isStandby());
        return one.isStandby() ? List.of(other, one) : List.of(one, other);
    }

    private static String[] numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(String::valueOf).toArray(String[]::new);
    }

    @ParameterizedTest
    @CsvSource({"ASF, SHARE", "NON_ASF, NOSHARE", "production, SHARE", "production, NOSHARE", "engine, SHARE"})
    @Tag("slow")
    void theSecondPortStandsByAndTakesOverInOrder(String kind, String attribute) throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) " + attribute);
        List<ListenerPortMXBean> ports = awaitRoles(activate("one", settings(kind)), activate("two", settings(kind)));
        ListenerPortMXBean standby = ports.get(1);

        site.send(numbers(0, 30));
        await().until(() -> ports.get(0).getCommitted() == 30);
        assertThat(standby.isStandby()).isTrue();
        assertThat(standby.getProblem()).isEmpty();

        ports.get(0).stop();
        site.send(numbers(30, 60));
        await().until(() -> processed.size() == 60 && !standby.isStandby());
        assertThat(processed).containsExactly(numbers(0, 60));

        await().until(() -> ports.get(0).getState().equals("STOPPED"));
        ports.get(0).start();
        await().until(ports.get(0)::isStandby);
    }

    @Test
    void nothingOvertakesAFailingMessageWhileBothServersTryIt() throws Exception {
        Consumer<BackstopActivationSpec> retrying = settings("production").andThen(spec -> {
            spec.setOutagePause("1");
            spec.setOutagePauseLimit("1");
        });
        List<ListenerPortMXBean> ports = awaitRoles(activate("one", retrying), activate("two", retrying));
        failing = "5";

        site.send(numbers(0, 20));
        await().until(() -> ports.stream().allMatch(port -> port.getRolledBack() >= 2));
        assertThat(processed).containsExactly(numbers(0, 5));

        failing = "";
        await().until(() -> processed.size() == 20);
        assertThat(processed).containsExactly(numbers(0, 20));
        awaitRoles(ports.get(0), ports.get(1));
    }

    @Test
    void holdingTheQueueDoesNotTurnBatchesOn() throws Exception {
        site.queueManager().mqsc("ALTER QLOCAL(Q1) BOTHRESH(2)");
        site.send("1", "2", "poison", "3");

        site.start("one", TestBean.withoutTransaction("one", (message, transaction) ->
                        processed.add(Integer.valueOf(message.getBody(String.class)).toString())),
                settings("engine").andThen(spec -> {
                    spec.setMaximumMessages("10");
                    spec.setMaximumRetries("-1");
                }));

        await().until(() -> processed.contains("3") && site.depth("Q1") == 0);
        assertThat(processed).containsExactly("1", "2", "3");
        await().untilAsserted(() -> assertThat(site.bodies("BOQ")).containsExactly("poison"));
    }

    @Test
    void aStandbyThatLosesItsConnectionStandsByAgain() throws Exception {
        site.start("one", TestBean.transacted("one", (message, transaction) -> { }), settings("NON_ASF"));
        try (Wire wire = new Wire(site.queueManager().port()); AdapterLog log = new AdapterLog("io.github.backstop")) {
            ListenerPortMXBean standby = activate("two", settings("NON_ASF")
                    .andThen(spec -> spec.setPort(String.valueOf(wire.port()))));
            await().until(standby::isStandby);

            wire.cut();

            await().until(() -> log.lines().stream().filter(line -> line.startsWith("BSTP0375I")).count() == 2);
            await().until(standby::isStandby);
            site.deactivateAll();
        }
    }
}
