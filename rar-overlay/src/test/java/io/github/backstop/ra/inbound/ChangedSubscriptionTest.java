// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.connector.ResourceAdapterImpl;
import com.ibm.mq.jakarta.connector.StandInFactory;
import io.github.backstop.connector.SubscriptionInquiry;
import io.github.backstop.connector.SubscriptionInquiry.Answer;
import io.github.backstop.connector.SubscriptionTerms;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.inbound.LastSubscription.Saved;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestNaming;
import io.github.backstop.ra.server.Wire;
import jakarta.jms.Connection;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new topic or selector under the same name would make the client delete a durable subscription's backlog. */
@Tag("client")
class ChangedSubscriptionTest {
    private static final String[] FIVE = {"one", "two", "three", "four", "five"};
    private static final Map<String, String> NEW_SELECTOR = Map.of("messageSelector", "JMSPriority = 4");

    private final Site site = new Site("");
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });

    @TempDir
    private Path state;

    @BeforeEach
    void keepStateApart() {
        site.adapter().setStateDirectory(state.toString());
    }

    @AfterEach
    void close() {
        site.close();
    }

    @ParameterizedTest
    @CsvSource({"'', messageSelector, region <> 'Zürich'", "'', destination, news/#",
        "clientId=, messageSelector, JMSPriority = 4", "nonASFTimeout=200, destination, sport",
        "retryFor=60, destination, sport", "messageSelector=JMSPriority>1, messageSelector, ''",
        "'', destination, topic://news/sport?wildcardFormat=1",
        "subscriptionName=Preise: \"Zürich\"; €\\😀, messageSelector, JMSPriority = 4"})
    void isRefusedWhilePublicationsWaitOnAServerWithoutTheFile(String setup, String property, String value,
            @TempDir Path otherState) throws Exception {
        Map<String, String> usual = setup.isEmpty() ? Map.of() : Map.of(setup.split("=", 2)[0], setup.split("=", 2)[1]);
        subscribeAndLeave(usual, FIVE);
        site.adapter().setStateDirectory(otherState.toString());

        ListenerPortMXBean refused = deploy(usual, Map.of(property, value));

        assertThat(refused.getStoppedBy()).isEqualTo("CONFIGURATION");
        assertThat(refused.getReason()).contains("has topic news/sport", "delete 5 messages", "new subscriptionName");
        assertAllFiveArrive(usual);
    }

    @Test
    void isRefusedOnAServerWhoseFileIsOutdated(@TempDir Path otherState) throws Exception {
        subscribeAndLeave(Map.of());
        site.adapter().setStateDirectory(otherState.toString());
        subscribeAndLeave(NEW_SELECTOR, FIVE);
        site.adapter().setStateDirectory(state.toString());

        assertThat(deploy(Map.of(), Map.of()).getReason()).contains("selector JMSPriority = 4", "delete 5 messages");
        assertAllFiveArrive(NEW_SELECTOR);
    }

    @Test
    @Tag("adapter")
    void isRefusedBehindIbmsAdapterOnAServerWithoutTheFile(@TempDir Path otherState) throws Exception {
        Map<String, String> wrapped = Map.of("delegateClass", ResourceAdapterImpl.class.getName(), "hostName",
                "127.0.0.1", "port", String.valueOf(site.queueManager().port()));
        subscribeAndLeave(wrapped, FIVE);
        site.adapter().setStateDirectory(otherState.toString());

        assertThat(deploy(wrapped, NEW_SELECTOR).getReason()).contains("no selector", "delete 5 messages");
        assertAllFiveArrive(wrapped);

        site.deactivateAll();
        assertThat(deploy(wrapped, NEW_SELECTOR).getState()).as("when nothing waits").isEqualTo("STARTED");
    }

    @Test
    @Tag("adapter")
    void alsoWhereAFactoryDefinesTheConnectionAndTheClientId(@TempDir Path otherState) throws Exception {
        Map<String, String> wrapped = Map.of("delegateClass", ResourceAdapterImpl.class.getName(),
                "delegateActivationProperties", "connectionFactoryLookup=jms/wmq", "clientId", "");
        try (TestNaming naming = TestNaming.open()) {
            naming.bind("jms/wmq", new StandInFactory(site.queueManager().port(), "warehouse"));
            subscribeAndLeave(wrapped, FIVE);
            site.adapter().setStateDirectory(otherState.toString());

            assertThat(deploy(wrapped, NEW_SELECTOR).getReason()).contains("no selector", "delete 5 messages");
            assertAllFiveArrive(wrapped);

            site.deactivateAll();
            assertThat(deploy(wrapped, NEW_SELECTOR).getState()).as("when nothing waits").isEqualTo("STARTED");
        }
    }

    @Test
    @Tag("adapter")
    void theQuestionCreatesAndKeepsNothing() throws Exception {
        MQQueueManager manager = new MqConnections(ConnectionSettings.of(site.adapter(), null)).baseConnection();
        try {
            assertThat(SubscriptionInquiry.ofDurable(manager, "shop", "sport")).isEmpty();
            assertThat(SubscriptionInquiry.ofNonDurable(manager, "news/sport").queue()).contains("NDURABLE");
            assertThat(site.subscriptions("news/sport")).isZero();

            String selector = "city NOT IN ('Zürich', '" + "€".repeat(10_000) + "') OR city IS NULL";
            subscribeAndLeave(Map.of("messageSelector", selector), FIVE);
            assertThat(SubscriptionInquiry.ofDurable(manager, "shop", "sport").orElseThrow())
                    .extracting(Answer::terms, Answer::depth)
                    .containsExactly(new SubscriptionTerms("news/sport", selector, "TOPIC"), 5);
            assertAllFiveArrive(Map.of("messageSelector", selector));
        } finally {
            manager.disconnect();
        }
    }

    /** The holder could leave between the question and the client's call, which would then delete the subscription. */
    @Test
    @Tag("adapter")
    void anUnsharedSubscriptionIsNotOpenedWhileItIsInUse(@TempDir Path otherState) throws Exception {
        subscribeAndLeave(Map.of(), FIVE);
        site.adapter().setStateDirectory(otherState.toString());
        MQQueueManager holder = hold("JMS:QM1:shop:sport");
        site.queueManager().recorder().start();
        ListenerPortMXBean port = activate(NEW_SELECTOR, Map.of("recoveryRetries", "600"));
        Ports.awaitState("port", "RECOVERING");
        holder.disconnect();

        await().until(() -> port.getReason().contains("delete 5 messages"));
        assertThat(site.calls(Verb.MQSUB)).allMatch(call -> (call.options() & CMQC.MQSO_ALTER) == 0);
        assertAllFiveArrive(Map.of());
    }

    /** Another server's question looks like a consumer, but does not last. */
    @Test
    @Tag("adapter")
    void aSharedSubscriptionInUseIsAskedAboutAgainBeforeItIsOpened() throws Exception {
        Map<String, String> shared = Map.of("clientId", "", "nonASFTimeout", "200");
        subscribeAndLeave(shared);
        site.queueManager().faults().fail(Verb.MQSUB, "", CMQC.MQRC_SUBSCRIPTION_IN_USE);
        site.queueManager().recorder().start();

        assertThat(deploy(shared, Map.of()).getState()).isEqualTo("STARTED");

        assertThat(site.calls(Verb.MQSUB)).map(call -> (call.options() & CMQC.MQSO_ALTER) != 0)
                .startsWith(false, false, false, true);
    }

    /** In a rolling deployment, the new server would delete the backlog as soon as the old one has left. */
    @Test
    void aSharedSubscriptionAnswersWhileAnotherServerHasItOpen(@TempDir Path otherState) throws Exception {
        Map<String, String> shared = Map.of("clientId", "");
        subscribeAndLeave(shared, FIVE);
        site.adapter().setStateDirectory(otherState.toString());
        try (Connection other = new MqConnections(ConnectionSettings.of(site.adapter(), null)).connection()) {
            Session session = other.createSession();
            session.createSharedDurableConsumer(session.createTopic("news/sport"), "sport");

            assertThat(deploy(shared, NEW_SELECTOR).getReason()).contains("delete 5 messages");
        }
        assertAllFiveArrive(shared);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Tag("adapter")
    void theQuestionNeedsNoRoomOnTheChannel(boolean outdatedFile, @TempDir Path otherState, @TempDir Path newState)
            throws Exception {
        Map<String, String> usual = Map.of("recoveryRetries", "600");
        if (outdatedFile) {
            subscribeAndLeave(NEW_SELECTOR);
        }
        site.adapter().setStateDirectory(otherState.toString());
        subscribeAndLeave(usual, FIVE);
        site.adapter().setStateDirectory(state.toString());
        site.queueManager().mqsc("ALTER CHANNEL(SYSTEM.DEF.SVRCONN) CHLTYPE(SVRCONN) MAXINST(1)");

        assertThat(deploy(usual, NEW_SELECTOR).getReason()).contains("delete 5 messages");

        site.adapter().setStateDirectory(newState.toString());
        assertAllFiveArrive(usual);
    }

    /** The adapter would subscribe by itself as soon as it can, and nobody would have asked. */
    @Test
    @Tag("adapter")
    void ibmsAdapterWithStartUpRetriesIsNotActivatedBeforeThereIsAnAnswer(@TempDir Path otherState) throws Exception {
        try (Wire wire = new Wire(site.queueManager().port())) {
            Map<String, String> wrapped = Map.of("delegateClass", ResourceAdapterImpl.class.getName(), "hostName",
                    "127.0.0.1", "port", String.valueOf(wire.port()), "recoveryRetries", "600");
            subscribeAndLeave(wrapped, FIVE);
            site.adapter().setStateDirectory(otherState.toString());
            wire.refuse(true);

            ListenerPortMXBean port = activate(wrapped,
                    Map.of("destination", "sport", "delegateProperties", "startupRetryCount=1000"));
            await().until(() -> !port.getState().equals("STOPPED"));
            assertThat(port.getState()).isEqualTo("RECOVERING");
            wire.refuse(false);

            await().until(() -> port.getReason().contains("delete 5 messages"));
            assertAllFiveArrive(wrapped);
            site.deactivateAll();
        }
    }

    @Test
    @Tag("adapter")
    void ibmsAdapterWithStartUpRetriesGetsAnUnchangedBacklogAfterTheWait() throws Exception {
        try (Wire wire = new Wire(site.queueManager().port())) {
            Map<String, String> wrapped = Map.of("delegateClass", ResourceAdapterImpl.class.getName(), "hostName",
                    "127.0.0.1", "port", String.valueOf(wire.port()), "recoveryRetries", "600");
            subscribeAndLeave(wrapped, FIVE);
            wire.refuse(true);

            ListenerPortMXBean port = activate(wrapped, Map.of("delegateProperties", "startupRetryCount=1000"));
            await().until(() -> port.getState().equals("RECOVERING"));
            wire.refuse(false);

            await().until(() -> port.getCommitted() == FIVE.length);
            assertThat(bean.bodies()).containsExactly(FIVE);
            site.deactivateAll();
        }
    }

    /** So a port need not wait where the queue manager refuses the question to its user. */
    @Test
    @Tag("adapter")
    void theClientCannotDeleteASubscriptionThatItMayNotResume(@TempDir Path otherState) throws Exception {
        subscribeAndLeave(Map.of(), FIVE);
        site.adapter().setStateDirectory(otherState.toString());
        refuseTheQuestion();

        ListenerPortMXBean port = activate(NEW_SELECTOR, Map.of());
        await().until(() -> port.getReason().contains("JMSWMQ"));

        site.deactivateAll();
        site.queueManager().faults().healAll();
        assertAllFiveArrive(Map.of());
    }

    @Test
    @Tag("adapter")
    void theFileDecidesWithoutAnAnswer() throws Exception {
        Map<String, String> usual = Map.of("nonASFTimeout", "200");
        subscribeAndLeave(usual, FIVE);
        refuseTheQuestion();

        assertThat(deploy(usual, NEW_SELECTOR).getReason()).contains("delete 5 messages");
        assertAllFiveArrive(usual);
    }

    @Test
    void startsIfNothingWaitsAndIsThenGuardedItself() throws Exception {
        subscribeAndLeave(Map.of());
        subscribeAndLeave(NEW_SELECTOR, "one");

        assertThat(deploy(Map.of(), Map.of()).getReason()).contains("selector JMSPriority = 4", "delete 1 message");
    }

    /** The client treats some of these specially, and the queue manager must still give them back as they are. */
    @ParameterizedTest
    @ValueSource(strings = {" JMSDeliveryMode = 'PERSISTENT' ", "JMSCorrelationID = 'ID:c1c2'", "JMSCorrelationID='a'",
        "JMSType IS NULL\n  OR JMSTimestamp > 0"})
    @Tag("adapter")
    void aNewServerStartsWithTheSameSelector(String selector, @TempDir Path otherState) throws Exception {
        Map<String, String> usual = Map.of("messageSelector", selector);
        subscribeAndLeave(usual);
        site.adapter().setStateDirectory(otherState.toString());
        MQQueueManager manager = new MqConnections(ConnectionSettings.of(site.adapter(), null)).baseConnection();
        Answer answer = SubscriptionInquiry.ofDurable(manager, "shop", "sport").orElseThrow();
        manager.disconnect();
        site.sendTo(answer.queue(), "one");

        assertThat(deploy(usual, Map.of()).getReason()).isEmpty();
    }

    @Test
    void startsUnderANewName() throws Exception {
        subscribeAndLeave(Map.of(), "one");

        assertThat(deploy(NEW_SELECTOR, Map.of("subscriptionName", "sport2")).getState()).isEqualTo("STARTED");
    }

    @Test
    void startsAfterAnotherServerHasMadeTheChange(@TempDir Path otherState) throws Exception {
        subscribeAndLeave(Map.of());
        site.adapter().setStateDirectory(otherState.toString());
        subscribeAndLeave(NEW_SELECTOR, "one");
        site.adapter().setStateDirectory(state.toString());

        ListenerPortMXBean port = deploy(NEW_SELECTOR, Map.of());

        await().until(() -> port.getCommitted() == 1);
    }

    @Test
    void withoutAnAnswerAQueueThatMayNotBeInquiredCountsAsABacklogUntilTheSubscriptionIsDeleted() throws Exception {
        subscribeAndLeave(Map.of(), "one");
        Matcher queue = Pattern.compile("(?m)^queue=(.*)").matcher(Files.readString(saved()));
        assertThat(queue.find()).isTrue();
        site.queueManager().faults().fail(Verb.MQOPEN, queue.group(1), CMQC.MQRC_NOT_AUTHORIZED);
        refuseTheQuestion();
        ListenerPortMXBean port = deploy(NEW_SELECTOR, Map.of());
        assertThat(port.getReason()).contains("delete any messages", "DELETE SUB");

        site.queueManager().faults().healAll();
        site.queueManager().mqsc("DELETE SUB('JMS:QM1:shop:sport')");
        port.start();

        await().until(() -> port.getState().equals("STARTED"));
    }

    @Test
    void aDamagedFileIsReportedAndReplaced() throws Exception {
        subscribeAndLeave(Map.of(), "one");
        Files.write(saved(), new byte[] {(byte) 0xff, 0});
        site.queueManager().mqsc("DELETE SUB('JMS:QM1:shop:sport')");

        try (AdapterLog log = new AdapterLog()) {
            subscribeAndLeave(Map.of());

            assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP0378W"));
        }
        assertThat(saved()).content().contains("topic=news/sport");
    }

    /** Never change the files. */
    @ParameterizedTest
    @CsvSource({"format-1, QM1_2027-01-05_03.00.00, '', NEWS.WAITING",
        "format-2, QM1_2027-01-05_03.00.00, CHAR, NEWS.WAITING", "format-2, port news, '', ''"})
    void eachStoredFormatIsRead(String format, String scope, String wildcardFormat, String queue) {
        LastSubscription last = new LastSubscription("news", Path.of("src/test/resources/subscriptions", format),
                new WantedSubscription("shop", "sport", false, new SubscriptionTerms("news/sport", "", "TOPIC")));

        assertThat(last.ifChanged(scope).orElseThrow()).extracting(Saved::terms, Saved::queue)
                .containsExactly(new SubscriptionTerms("news/sport", "region = 'Zürich'", wildcardFormat), queue);
    }

    /** A resume names no topic. Nor does the session of a connection consumer, so that cannot deliver. */
    private void refuseTheQuestion() {
        site.queueManager().faults().fail(Verb.MQSUB, "", CMQC.MQRC_NOT_AUTHORIZED);
    }

    private MQQueueManager hold(String subscription) throws MQException {
        MQQueueManager manager = new MqConnections(ConnectionSettings.of(site.adapter(), null)).baseConnection();
        manager.accessTopic("news/sport", "", CMQC.MQSO_RESUME | CMQC.MQSO_MANAGED, null, subscription);
        return manager;
    }

    private void assertAllFiveArrive(Map<String, String> values) throws Exception {
        site.deactivateAll();
        ListenerPortMXBean restored = deploy(values, Map.of());
        await().until(() -> restored.getCommitted() == FIVE.length);
        assertThat(bean.bodies()).containsExactly(FIVE);
    }

    private Path saved() throws IOException {
        try (Stream<Path> files = Files.list(state.resolve("subscriptions"))) {
            List<Path> all = files.toList();
            assertThat(all).hasSize(1);
            return all.get(0);
        }
    }

    private void subscribeAndLeave(Map<String, String> values, String... backlog) throws Exception {
        assertThat(deploy(values, Map.of()).getState()).isEqualTo("STARTED");
        site.deactivateAll();
        site.publish("news/sport", backlog);
    }

    /** Returns the port when its start has ended. */
    private ListenerPortMXBean deploy(Map<String, String> values, Map<String, String> changes) throws Exception {
        ListenerPortMXBean port = activate(values, changes);
        await().until(() -> port.getState().equals("STARTED") || port.getStoppedBy().equals("CONFIGURATION"));
        return port;
    }

    private ListenerPortMXBean activate(Map<String, String> values, Map<String, String> changes) throws Exception {
        return site.activate("port", bean, Site.subscription("news/sport",
                Site.durable("shop", "sport", (BackstopActivationSpec spec) -> {
                    spec.giveAll(values);
                    spec.giveAll(changes);
                })));
    }
}
