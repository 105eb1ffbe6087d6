// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import static io.github.backstop.it.ProviderContract.moving;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.demo.ports.PortByJmx;
import io.github.backstop.it.brokers.BrokerMessage;
import io.github.backstop.it.brokers.FaultyBroker;
import io.github.backstop.testing.network.Relay;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lost connections behind a wrapped adapter, on the brokers whose faults a test can time. Each class has a JVM of its
 * own: after a lost connection Artemis's client leaves threads behind, and ActiveMQ's adapter can leave a bean's
 * invocation on one of Payara's threads, where it would fail other tests.
 */
@Tag("providers")
@Tag("own-jvm")
@ExtendWith(ArquillianExtension.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class BrokerFaultsContract {

    private static final String RELAYED = "jms/backstop/relayed";
    private static final String LOCAL = "jms/backstop/local";

    Provider provider;
    FaultyBroker broker;
    private Relay relay;
    private WrappedSite site;

    abstract Provider startProvider();

    List<PortSpec> morePorts() {
        return List.of();
    }

    List<PlainBean> moreBeans() {
        return List.of();
    }

    @BeforeAll
    void install() {
        provider = startProvider();
        broker = (FaultyBroker) provider.broker();
        relay = new Relay(broker.port());
        List<PortSpec> ports = new ArrayList<>(morePorts());
        ports.add(moving("CUT.UNMANAGED", 2).withoutTransaction());
        ports.add(moving("CUT.NO.XA", 2).with("requeueConnectionFactory", provider.factoryWithoutXa()));
        ports.add(moving("CUT.DEAD", 2).withoutTransaction().with("deadLetterQueue", "CUT.DEAD.DLQ"));
        ports.add(moving("CUT.TOPIC", 2).withoutTransaction().onTopic("CUT.NEWS").durable());
        ports.add(moving("DENIED.UNMANAGED", 2).with("initialState", "STOPPED").withoutTransaction());
        ports.add(moving("DENIED.XA", 2).with("initialState", "STOPPED"));
        ports.add(moving("DENIED.LOCAL", 2).with("initialState", "STOPPED").with("requeueConnectionFactory", LOCAL));
        ports.add(PortSpec.scripted("RELAYED").with("initialState", "STOPPED")
                .with("requeueConnectionFactory", RELAYED)
                .with("delegateProperties", relayed(provider.delegate().get("delegateProperties"))));
        List<PlainBean> beans = new ArrayList<>(moreBeans());
        beans.add(PlainBean.guarded("CUT.PLAIN", "Bean"));
        site = WrappedSite.install(provider, ports, beans);
        Map<String, String> properties = new HashMap<>(provider.adapter().poolProperties());
        site.addPool(LOCAL, "LocalTransaction", properties);
        properties.replaceAll((name, value) -> relayed(value));
        site.addPool(RELAYED, "XATransaction", properties);
    }

    private String relayed(String address) {
        return address.replace(String.valueOf(broker.port()), String.valueOf(relay.port()));
    }

    @AfterAll
    void remove() throws IOException {
        site.close();
        relay.close();
    }

    /** The providers' own threads may throw when their connection ends. */
    static ConditionFactory patiently() {
        return await().dontCatchUncaughtExceptions();
    }

    final List<String> texts(String queue) {
        return broker.browse(queue).stream().map(BrokerMessage::text).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CUT.UNMANAGED", "CUT.NO.XA", "CUT.PLAIN"})
    void aMoveWhoseAcknowledgementIsLostLeavesOneCopy(String queue) {
        try (LogLines log = LogLines.open()) {
            broker.dropConsumersAtNextSend(queue, queue + ".BOQ");
            broker.send(queue, List.of("throw"));
            awaitSecondMove(log, queue + ".BOQ");
        }
        patiently().until(() -> texts(queue).isEmpty());
        assertThat(texts(queue + ".BOQ")).containsExactly("throw");
    }

    /** Also ends at a second copy, so that a failure shows it. */
    private void awaitSecondMove(LogLines log, String target) {
        patiently().until(() -> !log.with("BSTP0163I", target).isEmpty() || texts(target).size() > 1);
    }

    @Test
    void aCopyOnTheDeadLetterQueueIsFoundToo() {
        broker.fill("CUT.DEAD.BOQ");
        try (LogLines log = LogLines.open()) {
            broker.dropConsumersAtNextSend("CUT.DEAD", "CUT.DEAD.DLQ");
            broker.send("CUT.DEAD", List.of("throw"));
            patiently().pollInterval(Duration.ofMillis(10)).until(() -> !texts("CUT.DEAD.DLQ").isEmpty());
            broker.makeRoom("CUT.DEAD.BOQ");
            patiently().until(() -> !log.with("BSTP0163I", "CUT.DEAD.DLQ").isEmpty()
                    || texts("CUT.DEAD.DLQ").size() + texts("CUT.DEAD.BOQ").size() > 1);
        }
        patiently().until(() -> texts("CUT.DEAD").isEmpty());
        assertThat(texts("CUT.DEAD.BOQ")).isEmpty();
        assertThat(texts("CUT.DEAD.DLQ")).containsExactly("throw");
    }

    @Test
    void aDurableSubscriptionsMoveLeavesOneCopy() {
        patiently().until(() -> {
            broker.queues().publish("CUT.NEWS", List.of("good"));
            return new PortByJmx("CUT.TOPIC").number("Delivered") > 0;
        });
        try (LogLines log = LogLines.open()) {
            broker.dropConsumersAtNextSend("CUT.NEWS", "CUT.TOPIC.BOQ");
            broker.queues().publish("CUT.NEWS", List.of("throw"));
            awaitSecondMove(log, "CUT.TOPIC.BOQ");
        }
        assertThat(texts("CUT.TOPIC.BOQ")).containsExactly("throw");
    }

    @ParameterizedTest
    @CsvSource({"DENIED.UNMANAGED, 1", "DENIED.LOCAL, 1", "DENIED.XA, 0"})
    void withoutPermissionToBrowseTheMessageIsMovedWithAWarningUnlessTheMoveIsAtomic(String queue, int warnings) {
        PortByJmx port = start(queue);
        broker.denyBrowsing(queue + ".BOQ", true);
        try (LogLines log = LogLines.open()) {
            broker.send(queue, List.of("throw"));
            patiently().until(() -> port.number("Moved") == 1);
            assertThat(log.with("BSTP0164W", queue + ".BOQ")).hasSize(warnings);
        } finally {
            broker.denyBrowsing(queue + ".BOQ", false);
        }
        assertThat(texts(queue + ".BOQ")).containsExactly("throw");
    }

    private static PortByJmx start(String name) {
        PortByJmx port = new PortByJmx(name);
        patiently().until(port::stoppedBy, "INITIAL_STATE"::equals);
        port.start();
        return port;
    }

    @Test
    void aPortIsStalledWhileItsBrokerIsUnreachable() throws IOException {
        PortByJmx port = start("RELAYED");
        patiently().until(port::state, "STARTED"::equals);
        assertThat(new PortMessages("RELAYED").on("INPUT")).as("browsing leaves connections in the pool").isEmpty();
        assertThat(port.text("Problem")).isEmpty();

        try (LogLines log = LogLines.open()) {
            relay.refuse(true);
            relay.cut();
            patiently().untilAsserted(() -> assertThat(port.text("Problem")).contains("broker", RELAYED));
            assertThat(port.text("Stalled")).isEqualTo("true");
            assertThat(port.text("StalledBy")).isEqualTo("BROKER");
            assertThat(port.state()).isEqualTo("STARTED");
            assertThat(new PortByJmx("CUT.TOPIC").text("Problem")).as("a port with another factory").isEmpty();

            relay.refuse(false);
            patiently().untilAsserted(() -> assertThat(log.with("BSTP0367I", "RELAYED")).hasSize(1));
            assertThat(log.with("BSTP0366W", "RELAYED")).hasSize(1);
        } finally {
            relay.refuse(false);
        }
        assertThat(port.text("Problem")).isEmpty();
        assertThat(port.text("Stalled")).isEqualTo("false");
        broker.send("RELAYED", List.of("after"));
        patiently().until(() -> Book.deliveriesOf("RELAYED", "after") == 1);
    }
}
