// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.demo.ports.PortByJmx;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lost connections to ActiveMQ Classic, and beans whose failures its own adapter would acknowledge. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ActiveMqFaultsIT extends BrokerFaultsContract {

    @Override
    Provider startProvider() {
        return Providers.activeMq();
    }

    @Override
    List<PortSpec> morePorts() {
        return List.of(PortSpec.scripted("GUARDED.PORT").beanClass("GuardedBean").withoutTransaction()
                .with("maximumRetries", 2));
    }

    @Override
    List<PlainBean> moreBeans() {
        return List.of(PlainBean.guarded("CARELESS", "Bean").withType("CarelessBean"),
                PlainBean.guarded("HELD", "Bean"),
                PlainBean.guarded("RECOVERS", "Bean").withPolicy("backoutThreshold", "999999999")
                        .withActivation("initialRedeliveryDelay", "50"),
                PlainBean.guarded("RA.MANAGED", "Container").withActivation("useRAManagedTransaction", "true"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"throw", "return"})
    void withoutAPortEachRetryHasTheOriginalMessageAndNoLeftoverTransaction(String text) {
        broker.send("CARELESS", List.of(text));
        patiently().untilAsserted(() -> assertThat(texts("CARELESS.BOQ")).containsOnlyOnce(text));
        assertThat(Book.counts("CARELESS", text)).containsExactly(1, 2, 3);
        assertThat(Book.texts("CARELESS")).noneMatch(note -> note.startsWith("no transaction"));
    }

    @Test
    void withoutAPortARetryThatSucceedsEndsTheDelivery() {
        broker.send("RECOVERS", List.of("throw"));
        patiently().until(() -> Book.deliveriesOf("RECOVERS", "throw") >= 2);
        Book.mend("RECOVERS");
        patiently().until(() -> texts("RECOVERS").isEmpty());
        assertThat(texts("RECOVERS.BOQ")).isEmpty();
    }

    @Test
    void withoutAPortAMessageThatNoQueueTakesIsHeldUntilOneDoes() {
        broker.fill("HELD.BOQ");
        broker.fill("HELD.DLQ");
        try (LogLines log = LogLines.open()) {
            broker.send("HELD", List.of("throw"));
            patiently().until(() -> !log.with("BSTP0206E", "HELD.BOQ").isEmpty());
        }
        assertThat(texts("HELD")).containsExactly("throw");
        broker.makeRoom("HELD.BOQ");
        patiently().until(() -> texts("HELD").isEmpty());
        assertThat(texts("HELD.BOQ")).containsExactly("throw");
        assertThat(Book.deliveriesOf("HELD", "throw")).isEqualTo(3);
    }

    @Test
    void withoutAPortOnlyTheBeansOwnFailuresCount() {
        broker.send("PREFETCHED", List.of("good"));
        for (int i = 0; i < 4; i++) {
            broker.queues().receiveAndRollBack("PREFETCHED");
        }
        Site.deploy("late", PlainApplication.on(provider, "late",
                List.of(PlainBean.guarded("PREFETCHED", "Container"))));
        try {
            patiently().until(() -> texts("PREFETCHED").isEmpty());
        } finally {
            Asadmin.run("undeploy", "late");
        }
        assertThat(Book.counts("PREFETCHED", "good")).singleElement().matches(count -> count > 4);
        assertThat(texts("PREFETCHED.BOQ")).isEmpty();
    }

    /** Last, because the adapter never ends a delivery that outlasts an undeployment. */
    @Test
    @Order(Integer.MAX_VALUE)
    void withoutAPortHeldMessagesSurviveAnUndeployment() {
        broker.fill("LEFT.BOQ");
        broker.fill("LEFT.DLQ");
        Site.deploy("held", PlainApplication.on(provider, "held", List.of(PlainBean.guarded("LEFT", "Bean"),
                PlainBean.guarded("INVALID", "Bean").withPolicy("backoutThreshold", "0"))));
        try (LogLines log = LogLines.open()) {
            broker.send("LEFT", List.of("throw"));
            broker.send("INVALID", List.of("good"));
            patiently().until(() -> !log.with("BSTP0206E", "LEFT.BOQ").isEmpty()
                    && !log.with("BSTP0207E", "backoutThreshold=0").isEmpty());
        } finally {
            Asadmin.run("undeploy", "held");
        }
        patiently().until(() -> Thread.getAllStackTraces().values().stream().flatMap(Arrays::stream)
                .noneMatch(frame -> frame.getClassName().endsWith(".BackoutInterceptor")));
        assertThat(texts("LEFT")).containsExactly("throw");
        assertThat(texts("INVALID")).containsExactly("good");
    }

    @ParameterizedTest
    @ValueSource(strings = {"throw", "rollback"})
    void withoutAPortTheAdaptersOwnTransactionIsRolledBackWithTheBeans(String text) {
        broker.send("RA.MANAGED", List.of(text));
        patiently().untilAsserted(() -> assertThat(texts("RA.MANAGED.BOQ")).containsOnlyOnce(text));
        patiently().until(() -> texts("RA.MANAGED").isEmpty());
        assertThat(Book.deliveriesOf("RA.MANAGED", text)).isEqualTo(3);
    }

    @Test
    void behindAPortTheInterceptorLeavesRedeliveryToThePort() {
        broker.send("GUARDED.PORT", List.of("throw"));
        patiently().until(new PortByJmx("GUARDED.PORT")::stoppedBy, "POISON"::equals);
        assertThat(Book.deliveriesOf("GUARDED.PORT", "throw")).isEqualTo(2);
    }
}
