// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.status.RefusedPorts;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopListenerPort;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestNaming;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A port that one {@link BackstopListenerPort} defines. */
class PortFormTest {
    private static final String NAME = "lp/orders";

    private final TestNaming naming = TestNaming.open();
    private final Site site = new Site("DEFINE QLOCAL(Q1)");
    private final BackstopListenerPort form = new BackstopListenerPort();
    private final BackstopActivationSpec spec = new BackstopActivationSpec();

    @BeforeEach
    void bind() {
        form.setQueueName("Q1");
        naming.bind(NAME, form);
        spec.setListenerPortJndi(NAME);
    }

    @AfterEach
    void close() {
        site.close();
        naming.close();
    }

    private void activate() throws ResourceException {
        spec.setResourceAdapter(site.adapter());
        spec.validate();
        site.adapter().endpointActivation(TestBean.transacted("bean", (message, transaction) -> { }), spec);
    }

    private static ListenerPortMXBean restart() {
        Ports.awaitState(NAME, "STARTED").stop();
        Ports.awaitState(NAME, "STOPPED").start();
        return Ports.port(NAME);
    }

    @ParameterizedTest
    @CsvSource({"description, no queue", "destination, OLD", "queueName, OLD", "destinationLookup, jms/gone"})
    void itsQueueOverridesTheBeansAndIsRecovered(String property, String value) throws Exception {
        spec.giveAll(Map.of(property, value));
        activate();
        site.send("order");

        await().until(() -> Ports.port(NAME).getCommitted() == 1);
        assertThat(site.adapter().getXAResources(new ActivationSpec[] {spec})).hasSize(1);
    }

    @Test
    void aPortThatWasConfiguredForAReleaseKeepsItsSettings() throws Exception {
        form.giveAll(Files.readAllLines(Path.of("src/test/resources/released/29b144cf/listener-port.properties"))
                .stream().filter(line -> !line.startsWith("#")).map(line -> line.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
        activate();

        assertThat(Ports.awaitState(NAME, "STARTED").getSettings()).containsAllEntriesOf(Map.of("maximumRetries", "-1",
                "maximumSessions", "2", "retryFor", "60", "poisonExceptions", "state:23505", "stateRetention", "NONE"));
    }

    @Test
    void aRepeatedNameInOtherPropertiesGetsAWarningAndItsLastValue() throws Exception {
        form.setOtherProperties("retryFor=600; stateRetention=NONE; retryFor=60");
        try (AdapterLog log = new AdapterLog()) {
            activate();

            assertThat(Ports.awaitState(NAME, "STARTED").getSettings()).containsEntry("retryFor", "60");
            assertThat(log.lines()).filteredOn(line -> line.startsWith("BSTP6702W")).singleElement().asString()
                    .contains("has retryFor more than once");
        }
    }

    @ParameterizedTest
    @CsvSource({"RetryFor, retryFor, 7200, 60", "PoisonExceptions, poisonExceptions, state:23505, code:-803",
        "OutageExceptions, outageExceptions, state:57011, code:-904", "MaximumSessions, maximumSessions, 2, 3"})
    void whatTheGuideNamesHasARowWhichOtherPropertiesOverrides(String setter, String name, String row, String other)
            throws Exception {
        form.setProfile("production");
        form.getClass().getMethod("set" + setter, String.class).invoke(form, row);
        try (AdapterLog log = new AdapterLog()) {
            activate();
            assertThat(Ports.awaitState(NAME, "STARTED").getSettings()).containsEntry(name, row);

            form.setOtherProperties(name + "=" + other);
            restart();

            assertThat(Ports.awaitState(NAME, "STARTED").getSettings()).containsEntry(name, other);
            assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP6703W") && line.contains(name));
        }
    }

    @Test
    void noErrorShowsAMisplacedPassword() throws Exception {
        activate();
        ListenerPortMXBean port = Ports.awaitState(NAME, "STARTED");
        for (String secret : List.of("password=sesame", "sslKeyStorePassword = sesame", "PWD:sesame",
                "password sesame")) {
            for (String separator : List.of(", ", " ", ":", ";", "\n", "&")) {
                for (String text : List.of("recoveryInterval=5" + separator + secret, secret + separator + "retryFor=5",
                        "poisonExceptions=a.B" + separator + secret, secret + separator + "\\")) {
                    for (String row : List.of("otherProperties", "maximumRetries", "keepOrder", "queueName")) {
                        BackstopListenerPort changed = new BackstopListenerPort();
                        changed.setQueueName("Q1");
                        changed.giveAll(Map.of(row, text));
                        naming.bind(NAME, changed);

                        assertThat(port.savedSettings().problem()).contains("is invalid").doesNotContain("sesame");
                    }
                }
            }
        }
    }

    @Test
    void blankRowsLeaveTheProfileInForceAndOtherPropertiesOverrideItAtTheNextStart() throws Exception {
        form.setProfile("production");
        form.setMaximumRetries("");
        form.setOtherProperties("stateRetention=NONE");
        activate();
        assertThat(Ports.awaitState(NAME, "STARTED").getSettings()).containsEntry("retryFor", "900");

        form.setOtherProperties("stateRetention=NONE; retryFor=60");
        restart();

        assertThat(Ports.awaitState(NAME, "STARTED").getSettings()).containsEntry("retryFor", "60");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            retryFr=60                    | did you mean retryFor?
            retryFor=soon                 | retryFor=soon is invalid; expected 0 to 2592000 seconds
            retryFor                      | name=value pairs
            listenerPort=OTHER            | set listenerPort as a property of its own
            queueName=OTHER               | set queueName as a property of its own
            password=sesame               | password is no property of a listener port
            """)
    void aMistakeInOtherPropertiesStopsThePortButNotItsRecovery(String text, String reason) throws Exception {
        form.setOtherProperties(text);
        activate();

        await().untilAsserted(() -> assertThat(Ports.awaitState(NAME, "STOPPED").getReason()).contains(reason)
                .doesNotContain("sesame"));
        assertThat(site.adapter().getXAResources(new ActivationSpec[] {spec})).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"OTHER, , is saved; restart the application", "'', , no queue is named",
        "'', jms/typo, jms/typo does not exist", "'', java:app/own, is saved; restart the application"})
    void itDoesNotRestartOnItsOldQueue(String queue, String lookup, String why) throws Exception {
        activate();
        Ports.awaitState(NAME, "STARTED");
        form.setQueueName(queue);
        form.setDestinationLookup(lookup);

        await().until(restart()::getReason, reason -> reason.contains(why));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Q1  | jms/orders |          | queueName=Q1 is invalid
            a b |            |          | queueName=a b is invalid
                |            |          | no queue is named
                | jms/typo   |          | jms/typo does not exist
            Q1  |            | jms/typo | jms/typo does not exist
            """)
    void aPortWithoutAClearQueueIsRefusedWithoutItsApplication(String queue, String lookup, String factory,
            String message) throws Exception {
        form.setQueueName(queue);
        form.setDestinationLookup(lookup);
        form.setConnectionFactoryLookup(factory);
        spec.setListenerPort("LP.UNCLEAR");
        RefusedPorts refused = new RefusedPorts(ManagementFactory.getPlatformMBeanServer());
        TestBean bean = TestBean.transacted("bean", (any, transaction) -> { });
        spec.setResourceAdapter(site.adapter());

        site.adapter().endpointActivation(bean, spec);
        assertThat(refused.list()).filteredOn(one -> one.port().equals("LP.UNCLEAR")).singleElement()
                .satisfies(one -> assertThat(one.reason()).contains(message));

        site.adapter().endpointDeactivation(bean, spec);
        BackstopListenerPort corrected = new BackstopListenerPort();
        corrected.setQueueName("Q1");
        naming.bind(NAME, corrected);
        site.adapter().endpointActivation(bean, spec);
        Ports.awaitState("LP.UNCLEAR", "STARTED");
        assertThat(refused.list()).noneMatch(one -> one.port().equals("LP.UNCLEAR"));
    }

    @ParameterizedTest
    @CsvSource({"listenerPortJndi, lp/typo", "connectionFactoryLookup, jms/typo", "destinationType, jakarta.jms.Topic"})
    void aMistakeInTheBeanFailsItsDeployment(String property, String value) {
        spec.giveAll(Map.of(property, value));

        assertThatThrownBy(this::activate).hasMessageContaining(value);
    }
}
