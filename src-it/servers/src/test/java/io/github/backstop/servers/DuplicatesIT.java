// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.servers.duplicates.IdempotentBean;
import io.github.backstop.servers.duplicates.JpaIdempotentBean;
import io.github.backstop.servers.duplicates.Receipt;
import io.github.backstop.testing.FreePorts;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** With the production set-up and PostgreSQL, good messages keep their rows among duplicates that the bean drops. */
@Tag("databases")
class DuplicatesIT {
    private static final int GOOD = 45;
    /** The messages that are sent twice. Their copies fall at the end, the start and the middle of batches of ten. */
    private static final List<Integer> REPEATED = List.of(8, 18, 31, 44);

    private enum Mode {
        /** With poisonExceptions, a good message that is blamed only once is moved. */
        BATCH("poisonExceptions=state:23505 maximumMessages=10"),
        SINGLY("poisonExceptions=state:23505"),
        /** This port stops at the first failure that it counts. */
        STRICT("profile=none maximumRetries=0 maximumMessages=10");

        private final String settings;

        Mode(String settings) {
            this.settings = settings;
        }
    }

    private record Port(IdempotentBean.Style style, Mode mode) {
        String name() {
            return style + "." + mode;
        }

        boolean usesJpa() {
            return style == IdempotentBean.Style.JPA;
        }

        boolean failsOnDuplicates() {
            return style == IdempotentBean.Style.ID_LAST;
        }

        List<String> good() {
            return texts(IntStream.range(0, GOOD).boxed());
        }

        List<String> messages() {
            return texts(Stream.concat(IntStream.range(0, GOOD).boxed(), REPEATED.stream()).sorted());
        }

        List<String> moved() {
            return failsOnDuplicates() ? texts(REPEATED.stream()) : List.of();
        }

        private List<String> texts(Stream<Integer> numbers) {
            return numbers.map(number -> name() + " " + number).toList();
        }
    }

    private final List<Port> all = Stream.of(IdempotentBean.Style.values())
            .flatMap(style -> Stream.of(Mode.values()).map(mode -> new Port(style, mode)))
            .filter(port -> !port.usesJpa() || port.mode() == Mode.SINGLY)
            .filter(port -> !port.failsOnDuplicates() || port.mode() != Mode.STRICT).toList();
    private final List<String> names = all.stream().map(Port::name).toList();

    @ParameterizedTest
    @EnumSource(names = {"PAYARA_6", "WILDFLY", "LIBERTY"})
    void eachGoodMessageHasOneRow(BeanServer product) throws Exception {
        String definitions = names.stream()
                .map("DEFINE QLOCAL(%1$s) BOTHRESH(0) BOQNAME(%1$s.BOQ)\nDEFINE QLOCAL(%1$s.BOQ)\n"::formatted)
                .collect(joining());
        BeanServer.Additions jpa = new BeanServer.Additions(FreePorts.one(), "", Optional.of(
                product.withPersistenceUnit(application(true, JpaIdempotentBean.class, Receipt.class), names(true))));
        try (ChaosDatabase database = new ChaosDatabase(); ClientQueues queues = new ClientQueues("QM1", definitions);
                ServerProcess server = product.start(application(false), names(false), queues.port(), database.port(),
                        jpa);
                ServerPorts ports = ServerPorts.of(server.java())) {
            database.execute("create table seen (id text primary key); create table receipt (id text, body text)");
            dropADuplicateOnANewConnection(database, queues, ports.port(names.get(0)));
            for (Port port : all) {
                int logged = server.output().length();
                ServerPort running = ports.port(port.name());
                long commits = running.number("Committed") + port.messages().size() - port.moved().size();

                queues.send(port.name(), port.messages());

                await().alias(port.name()).until(() -> queues.depth(port.name()) == 0
                        && running.number("Committed") == commits);
                assertThat(database.query("select body from receipt where starts_with(body, ?)", port.name()))
                        .containsExactlyInAnyOrderElementsOf(port.good());
                await().untilAsserted(() -> assertThat(queues.texts(port.name() + ".BOQ")).isEqualTo(port.moved()));
                checkReports(port, running, server.output().substring(logged));
            }
            assertThat(database.inDoubt()).isEmpty();
            assertThat(server.output()).doesNotContain("BSTP5002E", "BSTP5052E");
        }
    }

    /** What a server does to set a connection up must not count as the bean's work. */
    private void dropADuplicateOnANewConnection(ChaosDatabase database, ClientQueues queues, ServerPort first)
            throws SQLException {
        database.execute("insert into seen values ('ID_FIRST.earlier')");
        queues.send(names.get(0), List.of("ID_FIRST.earlier"));
        await().until(() -> first.number("Committed") + first.number("RolledBack") > 0);
        assertThat(first.number("RolledBack")).isZero();
    }

    private static void checkReports(Port port, ServerPort running, String log) {
        if (port.failsOnDuplicates()) {
            assertThat(running.text("LastFailure")).contains("23505", "ON CONFLICT DO NOTHING");
        } else if (port.mode() == Mode.SINGLY) {
            assertThat(running.number("RolledBack")).as(port.name()).isZero();
            assertThat(log).doesNotContainPattern("BSTP\\d+E|BSTP2818W|SEVERE|ERROR");
        } else {
            assertThat(log).as("a batch has formed").contains("BSTP2800W port " + port.name());
        }
    }

    private List<String> names(boolean jpa) {
        return all.stream().filter(port -> port.usesJpa() == jpa).map(Port::name).toList();
    }

    private Archive application(boolean jpa, Class<?>... further) throws IOException {
        Stream<String> beans = all.stream().filter(port -> port.usesJpa() == jpa).map(port -> BeanDescriptors.bean(
                port.name(), jpa ? JpaIdempotentBean.class : IdempotentBean.class, "Container", port.mode().settings));
        return BeanDescriptors.war(beans, names(jpa)).classes("WEB-INF/classes/", IdempotentBean.class)
                .classes("WEB-INF/classes/", further);
    }
}
