// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.spring.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.ra.server.Ports;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jms.listener.DefaultMessageListenerContainer;

/** Each test runs on ports and on Spring's own container, which is the judge of what is right. */
@ParameterizedClass(name = "ports={0}")
@ValueSource(booleans = {true, false})
@Tag("slow")
class SameAsOnSpringTest {
    private static Site site;
    private final boolean ports;

    SameAsOnSpringTest(boolean ports) {
        this.ports = ports;
    }

    @BeforeParameterizedClassInvocation
    static void start(boolean ports) {
        assertThat(SpringBootVersion.getVersion()).startsWith(System.getProperty("boot.version", "3.5"));
        site = Site.with(Shop.QUEUES);
        site.start(Map.of("backstop.enabled", String.valueOf(ports), "backstop.conservative", "false"), Shop.class);
    }

    @AfterParameterizedClassInvocation(injectArguments = false)
    static void stop() {
        try (Site ending = site) {
            assertThat(ending.logged("BSTP4310W")).as("listeners that stayed on Spring's container").isEmpty();
        }
    }

    private static List<String> seen() {
        return site.application.getBean(Shop.class).seen;
    }

    private static List<Integer> rows(String source) {
        return site.application.getBean(JdbcTemplate.class)
                .queryForList("select number from orders where source = ?", Integer.class, source);
    }

    @Test
    void sendToRepliesAndTheErrorHandlerSeesEachFailure() throws JMSException {
        site.send("REPLY", "one", "7");
        assertThat(site.onceEmpty("REPLY", "REPLY.OUT")).containsExactly("confirmed 7");
        assertThat(site.onceEmpty("REPLY", "REPLY.BOQ")).containsExactly("one");
        assertThat(seen()).filteredOn(line -> line.contains("\"one\"")).hasSize(3);
    }

    @Test
    void sendAndReceiveGetsItsAnswerAtJmsReplyTo() throws JMSException {
        site.send("ASKING", "8");
        assertThat(site.onceEmpty("ASKING", "ASKING.OUT")).containsExactly("confirmed 8");
    }

    @Test
    void aJmsTemplateSendsAndReceivesInTheListenersTransaction() throws JMSException {
        site.send("MANUAL.BOQ", "fetched");
        site.send("TEMPLATE", "poison", "1", "fetch");
        assertThat(site.onceEmpty("TEMPLATE", "TEMPLATE.OUT")).containsExactly("1", "fetched");
    }

    @Test
    void transactionalRollsThePoisonsRowBack() throws JMSException {
        site.send("ROWS", "poison", "12");
        assertThat(site.onceEmpty("ROWS", "ROWS.BOQ")).containsExactly("poison");
        assertThat(rows("ROWS")).containsExactly(2);
    }

    @Test
    void theContainersDatabaseTransactionCoversRowAndReply() throws JMSException {
        site.send("DBTX", "poison", "12");
        assertThat(site.onceEmpty("DBTX", "DBTX.OUT")).containsExactly("12");
        assertThat(rows("DBTX")).containsExactly(2);
    }

    @Test
    void aJmsTransactionThatIsMarkedForRollbackReturnsTheMessage() throws JMSException {
        site.send("JMSTX", "mark", "good");
        assertThat(site.onceEmpty("JMSTX", "JMSTX.OUT")).containsExactly("good");
        assertThat(site.onceEmpty("JMSTX", "JMSTX.BOQ")).containsExactly("mark");
    }

    @Test
    void withClientAcknowledgeAFailureComesAgainAndATemplateSendsAtOnce() throws JMSException {
        site.send("CLIENT", "poison", "1");
        await().until(() -> site.queue("CLIENT.OUT").isSettledAt(4));
        assertThat(site.onceEmpty("CLIENT", "CLIENT.BOQ")).containsExactly("poison");
    }

    @Test
    void theListenersOwnRollbackAndCommitCount() throws JMSException {
        site.send("SESSION", "rollback", "commit");
        assertThat(site.onceEmpty("SESSION", "SESSION.OUT")).containsExactly("commit");
        assertThat(site.onceEmpty("SESSION", "SESSION.BOQ")).containsExactly("rollback");
    }

    @Test
    void jsonIsConvertedAndTwoMalformedMessagesAloneAreNoOutage() throws JMSException {
        try (JMSContext client = site.client()) {
            for (String body : List.of("{", "[", "{\"number\": 5}")) {
                client.createProducer().setProperty("type", Shop.Order.class.getName()).setProperty("shop", "north")
                        .send(client.createQueue("JSON"), body);
                await().until(() -> !body.equals("[") || site.queue("JSON.BOQ").isSettledAt(2));
            }
        }
        assertThat(site.onceEmpty("JSON", "JSON.OUT")).containsExactly("north 5");
        assertThat(!ports || Ports.port("JSON").getOutages() == 0).isTrue();
    }

    @Test
    void twoListenersShareAQueueBySelectors() throws JMSException {
        try (JMSContext client = site.client()) {
            List.of("red", "blue").forEach(colour ->
                    client.createProducer().setProperty("colour", colour).send(client.createQueue("COLOURS"), colour));
        }
        assertThat(site.onceEmpty("COLOURS", "COLOURS.OUT")).containsExactlyInAnyOrder("red red", "blue blue");
        assertThat(List.of("COLOURS-red", "COLOURS-blue")).allMatch(name -> Ports.exists(name) == ports);
    }

    @Test
    void aTopicsListenerGetsPublications() {
        await().until(site.container("news")::isRegisteredWithDestination);
        try (JMSContext client = site.client()) {
            client.createProducer().send(client.createTopic("shop/news"), "sale");
        }
        await().until(() -> seen().contains("sale"));
    }

    @Test
    void aDurableSubscriptionKeepsWhatIsPublishedDuringAStop() throws InterruptedException {
        DefaultMessageListenerContainer container = site.container("archive");
        await().until(container::isRegisteredWithDestination);
        stop(container);
        try (JMSContext client = site.client()) {
            client.createProducer().send(client.createTopic("shop/archive"), "kept");
        }
        container.start();
        await().until(() -> site.queue("NEWS.OUT").isSettledAt(1));
    }

    private static void stop(DefaultMessageListenerContainer container) throws InterruptedException {
        CountDownLatch stopped = new CountDownLatch(1);
        container.stop(stopped::countDown);
        stopped.await();
    }

    @Test
    void aQueueUriAndAResolverKeepTheirValues() throws JMSException {
        site.send("URI", "any");
        site.send("RESOLVED", "any");
        assertThat(site.onceEmpty("URI", "URI.OUT")).containsExactly("backouts 0");
        assertThat(site.onceEmpty("RESOLVED", "RESOLVED.OUT")).containsExactly("backouts 0");
        assertThat(!ports || Ports.port("URI").getMaximumSessions() == 5).isTrue();
    }

    @Test
    void aContainerStartsAndStopsOnRequest() throws Exception {
        DefaultMessageListenerContainer container = site.container("manual");
        site.send("MANUAL", "first");
        assertThat(container.isRunning()).isFalse();
        assertThat(container.getActiveConsumerCount()).isZero();

        container.start();
        assertThat(container.isRunning()).isTrue();
        assertThat(site.onceEmpty("MANUAL", "MANUAL.OUT")).containsExactly("first");
        await().until(() -> container.getActiveConsumerCount() == 1);

        stop(container);
        site.send("MANUAL", "second");
        assertThat(container.isRunning()).isFalse();
        await().until(() -> container.getActiveConsumerCount() == 0);
        assertThat(!ports || Ports.port("manual").getState().equals("STOPPED")).isTrue();

        container.start();
        container.stop();
        container.start();
        assertThat(site.onceEmpty("MANUAL", "MANUAL.OUT")).containsExactly("first", "second");
        await().until(() -> !ports || Ports.port("manual").getCommitted() == 2);

        container.shutdown();
        site.send("MANUAL", "third");
        container.start();
        container.initialize();
        assertThat(site.onceEmpty("MANUAL", "MANUAL.OUT")).endsWith("third");
    }

    @Test
    void aDeliveryAndItsReplyAreObserved() throws JMSException {
        site.send("OBSERVED", "seen");
        assertThat(site.onceEmpty("OBSERVED", "OBSERVED.OUT")).containsExactly("seen");
        await().until(() -> seen().containsAll(List.of("jms.message.process", "jms.message.publish")));
    }
}
