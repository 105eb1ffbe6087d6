// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.backstop.platform.BeanName;
import io.github.backstop.platform.DeclaredBeans;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.ra.server.TestNaming;
import io.github.backstop.runtime.retention.LeftState;
import io.github.backstop.runtime.retention.StateFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The server tests show that the beans are found. */
class SiblingBeansTest {
    private static final String CLASS = SiblingBeansTest.class.getName();
    private static final String WILDFLY = "backstopjakarta.jms.MessageListener";
    private static final Map<String, String> QUEUES = Map.of("Orders", "A", "Refunds", "B", "Returns", "B");
    private static final LeftState STOP = new LeftState(StoppedBy.OPERATOR, Instant.EPOCH, "audit");

    @TempDir
    Path directory;

    private static SiblingBeans beans(String activation, String own, Map<String, Map<String, String>> others) {
        return new SiblingBeans(new BeanName("factory", activation, SiblingBeansTest.class),
                new DeclaredBeans(own, others));
    }

    private StateFile activate(String activation, String bean) {
        SiblingBeans beans = beans(activation, bean, QUEUES.keySet().stream().filter(name -> !name.equals(bean))
                .collect(Collectors.toMap(name -> name, name -> Map.of("queueName", QUEUES.get(name)))));
        return beans.stateFile(directory, beans.ownName(), QUEUES.get(bean));
    }

    @ParameterizedTest
    @CsvSource({"'', Orders Refunds Returns, Orders Refunds Returns", "/A, Returns Refunds Orders, Orders",
        "/B, Orders Refunds Returns, Refunds Returns", "/B/2, Returns Orders Refunds, Returns Refunds"})
    void aStopGoesOnceToEachPortThatMayHaveHadItsName(String suffix, String order, String stopped) throws IOException {
        new StateFile(directory, CLASS + suffix).write(STOP);

        for (String bean : order.split(" ", -1)) {
            StateFile file = activate(WILDFLY, bean);
            assertThat(file.read()).as(bean).isEqualTo(Optional.of(STOP).filter(any -> stopped.contains(bean)));
            file.clear(STOP);
        }

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aStartIsInheritedOnlyWhereTheBeansSharedTheirPort() throws IOException {
        LeftState start = new LeftState(null, Instant.EPOCH, "");
        new StateFile(directory, CLASS).write(start);
        assertThat(activate(WILDFLY, "Orders").read()).isEmpty();

        new StateFile(directory, CLASS).write(start);
        assertThat(activate(CLASS, "Orders").read()).contains(start);
    }

    @Test
    void readsPerBeanStopsSavedByThePreviousRelease() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/released/29b144cf/state"))) {
            for (Path file : files.toList()) {
                Files.copy(file, directory.resolve(file.getFileName()));
            }
        }

        assertThat(QUEUES.keySet()).allSatisfy(bean -> assertThat(activate(CLASS, bean).read()).contains(STOP));
    }

    @Test
    void aDamagedFileMayHaveBeenAStopOfEach() throws IOException {
        Files.writeString(directory.resolve(CLASS + ".properties"), "sta");

        QUEUES.keySet().forEach(bean ->
                assertThatThrownBy(activate(WILDFLY, bean)::read).hasMessageContaining("damaged"));
    }

    @ParameterizedTest
    @CsvSource({"listenerPort, LP, ''", "listenerPortJndi, lp/port, ''", "listenerPortJndi, lp/settings, ::Orders",
        "listenerPort, ' ', ::Orders", "connectionFactoryLookup, jms/unbound, ::Orders"})
    void onlyAnotherBeanWithoutAPortChangesTheName(String property, String value, String suffix) {
        try (TestNaming naming = TestNaming.open()) {
            ListenerPortSettings port = new ListenerPortSettings();
            port.setDestinationLookup("jms/refunds");
            naming.bind("lp/port", port);
            naming.bind("lp/settings", new ListenerPortSettings());

            assertThat(beans(WILDFLY, "Orders", Map.of("Refunds", Map.of(property, value))).ownName())
                    .isEqualTo(CLASS + suffix);
        }
    }
}
