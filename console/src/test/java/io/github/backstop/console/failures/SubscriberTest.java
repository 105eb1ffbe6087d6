// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.console.pages.failure.MessagePages;
import io.github.backstop.console.pages.failure.TargetNames;
import io.github.backstop.console.pages.port.PortRow;
import io.github.backstop.console.testing.Http;
import io.github.backstop.fleet.queues.PortDirectory;
import io.github.backstop.port.status.Condition;
import io.github.backstop.qmgr.record.Verb;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an operator sees of a port on a topic, and can do with its publications. */
class SubscriberTest extends WatchedOrders {

    private static final String TOPIC = "queueName= destinationType=jakarta.jms.Topic destination=news/# ";
    private static final String DURABLE = TOPIC + "subscriptionDurability=Durable subscriptionName=orders ";

    @BeforeEach
    void defineTopic() {
        queueManager.mqsc("""
                DEFINE QLOCAL(DLQ)
                ALTER QMGR DEADQ(DLQ)
                DEFINE QMODEL(MODEL) DEFTYPE(PERMDYN) BOTHRESH(2) BOQNAME(BOQ) MAXDEPTH(5)
                DEFINE TOPIC(NEWS) TOPICSTR('news') MDURMDL(MODEL) MNDURMDL(MODEL)
                """);
    }

    private void start(String settings) throws Exception {
        deploy(settings);
        awaitCondition(Condition.STARTED);
    }

    private void stopPort() {
        port.stop();
        awaitCondition(Condition.STOPPED);
    }

    private void publish(String... bodies) throws MQException {
        for (String body : bodies) {
            sender.connection().put(CMQC.MQOT_TOPIC, "", "", "news/sport", Sender.text(body));
        }
    }

    private void awaitBackedOut(int count) {
        await().until(() -> queueManager.queue("BOQ").isSettledAt(count));
        console.journal.flush();
    }

    /** Returns the overview's waiting and backed-out messages; -1 is a dash. */
    private List<Long> figures() {
        port.refreshWatchedQueues(0, 10_000);
        console.failures.messages().refresh();
        PortRow row = console.overview(Http.OPERATOR).rows().get(0);
        return List.of(row.waiting().value(), row.backedOut().value());
    }

    private String inputQueue() {
        await().until(() -> figures().get(0) >= 0);
        return port.getWatchedQueues().get(0).getQueue();
    }

    /** A publication does not name its subscription, so the operator does. */
    private void resend(String id) {
        String queue = new PortDirectory(ManagementFactory.getPlatformMBeanServer()).route(PORT).input();
        port.resendMessage("BACKOUT", id, queue, "olga");
    }

    private String first(String place) {
        return port.browseMessages(place, 1).get(0).getMessageId();
    }

    @Test
    @Tag("slow")
    void aMovedPublicationIsReportedAndResentWhileThePortIsStopped() throws Exception {
        start(DURABLE + "maximumRetries=5");
        publish("bad");
        awaitBackedOut(1);
        stopPort();
        queueManager.mqsc("DEFINE SUB(OTHER) TOPICSTR('news/#') DEST(ORDERS)");
        queueManager.recorder().start();

        await().untilAsserted(() -> assertThat(figures()).containsExactly(0L, 1L));
        assertThat(console.page(PORT)).contains("moved to BOQ after 2 deliveries (BOTHRESH). The port goes on.");
        passUntil(() -> chat.events().contains("backed_out firing BOQ on QM1"));
        resend(first("BACKOUT"));

        await().untilAsserted(() -> assertThat(figures()).containsExactly(1L, 0L));
        assertThat(queueManager.queue("ORDERS").depth()).as("another subscriber's").isZero();
        assertThat(queueManager.recorder().calls(call -> call.verb() == Verb.MQSUB)).isEmpty();
        fixed = true;
        port.start();
        await().until(() -> port.getCommitted() == 1);
    }

    @Tag("console")
    @ParameterizedTest
    @ValueSource(strings = {"", "clientId=shop", "nonASFTimeout=500", "retryFor=900 redeliveryDelay=800000"})
    void aBacklogBehindPoisonIsReportedAndThePoisonCanBeMoved(String settings) throws Exception {
        queueManager.mqsc("ALTER QMODEL(MODEL) BOTHRESH(0)");
        start(DURABLE + settings);
        publish("bad", "good", "good", "good");
        awaitCondition(settings.contains("retryFor") ? Condition.RETRYING : Condition.STOPPED);

        await().untilAsserted(() -> assertThat(figures()).containsExactly(4L, 0L));
        passUntil(() -> chat.events().toString().contains("filling firing SYSTEM.MANAGED.DURABLE."));
        assertThat(port.readMessage("INPUT", first("INPUT"), 10).getBody()).isEqualTo("bad");
        port.handleMessage("move", "INPUT", port.getLastFailedMessageId(), "olga");
        port.start();

        passUntil(() -> port.getCommitted() == 3);
        await().untilAsserted(() -> assertThat(figures()).containsExactly(0L, 1L));
    }

    @Test
    void aPortThatHasNotSubscribedShowsDashesAndDoesNotSubscribeToLook() throws Exception {
        queueManager.recorder().start();
        deploy(DURABLE + "initialState=STOPPED");
        awaitCondition(Condition.STOPPED);

        assertThat(figures()).containsExactly(-1L, -1L);
        assertThat(List.of(console.page(PORT), console.overview(), console.send("GET /ports/" + PORT),
                console.send("GET /check"))).allSatisfy(view -> assertThat(view).contains("has not subscribed"));
        assertThatThrownBy(() -> first("INPUT")).hasMessageContaining("has not subscribed");
        assertThat(queueManager.recorder().calls(call -> call.verb() == Verb.MQSUB)).isEmpty();
    }

    @Test
    @Tag("console")
    void aQueueThatMayNotBeOpenedShowsDashesWithTheReason() throws Exception {
        start(DURABLE);
        String queue = inputQueue();
        undeploy();
        console.failures.messages().refresh();
        queueManager.faults().fail(Verb.MQOPEN, queue, CMQC.MQRC_NOT_AUTHORIZED);
        start(DURABLE);

        assertThat(figures()).containsExactly(-1L, -1L);
        assertThat(console.page(PORT)).contains("MQRC_NOT_AUTHORIZED", queue);
    }

    @Test
    @Tag("console")
    void aDeletedSubscriptionIsNoResendTargetUntilThePortHasSubscribedAgain() throws Exception {
        start(DURABLE + "clientId=shop maximumRetries=5");
        publish("bad");
        awaitBackedOut(1);
        stopPort();
        String id = first("BACKOUT");
        queueManager.mqsc("DELETE SUB('JMS:QM1:shop:orders')");

        assertThat(figures().get(0)).isEqualTo(-1);
        assertThat(console.page(PORT)).contains("no longer exists");
        assertThatThrownBy(() -> resend(id)).hasMessageContaining("2085");

        fixed = true;
        port.start();
        awaitCondition(Condition.STARTED);
        resend(id);
        await().until(() -> port.getCommitted() == 1);
    }

    @Tag("console")
    @ParameterizedTest
    @ValueSource(ints = {0, 500})
    void aNonDurableSubscriberShowsItsBackoutQueueAndTakesNothingBack(int timeout) throws Exception {
        start(TOPIC + "maximumRetries=5 nonASFTimeout=" + timeout);
        publish("bad");
        awaitBackedOut(1);
        assertThatThrownBy(() -> port.handleMessage("resend", "BACKOUT", first("BACKOUT"), "olga"))
                .hasMessageContaining("not durable");
        stopPort();

        await().untilAsserted(() -> assertThat(figures()).containsExactly(-1L, 1L));
        passUntil(() -> chat.events().contains("backed_out firing BOQ on QM1"));
        assertThat(port.browseMessages("DEAD_LETTER", 1)).isEmpty();
        port.handleMessage("delete", "BACKOUT", first("BACKOUT"), "olga");
        awaitBackedOut(0);
    }

    @Test
    @Tag("console")
    void theManualsSubscriptionToAQueueGivesFlowAndKeepsItsBacklog() throws Exception {
        queueManager.mqsc(Files.readString(Path.of("../docs/reference/topics.md")).split("```", -1)[1]);
        start("queueName=NEWS.SHOP retryFor=60 " + FLOW);
        publish("bad", "good");
        passUntil(() -> port.getCommitted() == 1);
        assertThat(port.getMoved()).isZero();

        queueManager.mqsc("DELETE SUB(NEWS.SHOP)\nDEFINE SUB(NEWS.SHOP) TOPICSTR('news/sport') DEST(NEWS.SHOP)");
        passUntil(() -> port.getMoved() == 1);
        fixed = true;
        resend(first("BACKOUT"));

        passUntil(() -> port.getCommitted() == 2);
    }

    @Tag("console")
    @ParameterizedTest
    @ValueSource(strings = {"messageSelector=JMSPriority=9", "destination=news/sport"})
    void theManualsStepsKeepTheBacklogOverANewSelectorOrTopic(String change) throws Exception {
        start(DURABLE);
        stopPort();
        publish("good", "good");
        String old = inputQueue();
        undeploy();

        start(DURABLE + "subscriptionName=orders2 " + change);
        assertThat(console.send("POST /ports/" + PORT + "/queue-work?verb=move&queue=" + old + "&target="
                + inputQueue())).startsWith("200");

        await().until(() -> port.getCommitted() == 2);
    }

    @Test
    @Tag("console")
    void aRetryingPublicationIsFoundByItsText() throws Exception {
        queueManager.mqsc("ALTER QMODEL(MODEL) BOTHRESH(0)");
        start(DURABLE + "retryFor=900 redeliveryDelay=800000");
        publish("the krona rises");
        awaitCondition(Condition.RETRYING);

        assertThat(ScatteredOrder.search(console, PORT, "krona", Incident.OPERATOR).others())
                .extracting(SearchHit::state).containsExactly(SearchHit.Whereabouts.RETRYING);
    }

    @Test
    void nothingClaimsThatAPublicationOutlastsANonDurableSubscription() throws Exception {
        start(TOPIC);
        publish("bad");
        awaitCondition(Condition.STOPPED);

        await().untilAsserted(() -> assertThat(console.tab(PORT, "events")).contains("BSTP0012W"));
        assertThat(console.tab(PORT, "events")).doesNotContain("stays on the queue", "data-action=\"move\"", "or move")
                .contains("no exchange rate", "Publications are lost");
    }

    @Test
    void pagesNameTheSubscriptionAndThePortOfEachMessage() throws Exception {
        start(DURABLE + "maximumRetries=5 subscriptionName=prices");
        publish("bad");
        awaitBackedOut(1);

        assertThat(console.page(PORT)).contains("<dt>Subscription</dt><dd>prices<");
        assertThat(TargetNames.of(Set.of(inputQueue(), "ORDERS"), console.fleet))
                .isEqualTo(Map.of(inputQueue(), "Subscription prices of " + PORT));
        await().untilAsserted(() -> assertThat(MessagePages.of(console, Http.get("/messages", null).as(Http.OPERATOR)))
                .containsPattern("data-label=\"Port\">.*" + PORT));
    }
}
