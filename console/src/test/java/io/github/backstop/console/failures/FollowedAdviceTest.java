// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.port.failure.Cause;
import io.github.backstop.port.management.OpenWaitingGroup;
import io.github.backstop.port.status.Condition;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.server.TestRegistry;
import io.github.backstop.ra.server.TestTransaction;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.transaction.Status;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Provokes a fault, reads the webhook's text, does what it says, and sees a message commit. */
@Tag("console")
class FollowedAdviceTest extends WatchedOrders {

    private static final String ORDERED = "profile=production keepOrder=true retryFor=120";

    FollowedAdviceTest() {
        server.offer(TestRegistry.CLOSED);
    }

    @Override
    void process(String body) {
        if (body.equals("reply")) {
            reply();
        } else if (body.equals("timeout")) {
            TestTransaction.current().orElseThrow().timeOut();
            super.process("hang");
        } else if (!body.equals("commit")) {
            super.process(body);
        } else if (!fixed) {
            TestTransaction.current().orElseThrow().abandonWith(Status.STATUS_ROLLEDBACK);
        }
    }

    private static MQConnectionFactory factory(EmbeddedQueueManager target, String channel) {
        MQConnectionFactory factory = new MQConnectionFactory();
        try {
            factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
            factory.setConnectionNameList("127.0.0.1(" + target.port() + ")");
            factory.setChannel(channel);
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
        return factory;
    }

    private void reply() {
        try (JMSContext context = factory(queueManager, "SYSTEM.DEF.SVRCONN").createContext()) {
            context.createProducer().send(context.createQueue("REPLIES"), "done");
        }
    }

    private String notification(String event) {
        passUntil(() -> chat.events().stream().anyMatch(line -> line.startsWith(event + " firing")));
        String text = chat.accepted.stream().filter(body -> body.getString("event").equals(event)).findFirst()
                .orElseThrow().getString("text");
        assertThat(text).contains(" ORDERS")
                .doesNotContain("retryFor", "maximumRetries", "recoveryRetries", "Exception:", "JMSWMQ");
        return text;
    }

    private void awaitCommits(int count) {
        passUntil(() -> port.getCommitted() == count);
    }

    @Test
    void aMissingAuthority() throws Exception {
        String grant = "SET AUTHREC PROFILE(ORDERS) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD";
        try (EmbeddedQueueManager secured = EmbeddedQueueManager.named("QM2").user("app", "secret").mqsc("""
                DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
                DEFINE QLOCAL(ORDERS)
                SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT,INQ)
                """ + grant + "(PUT,BROWSE,INQ)").start()) {
            try (JMSContext context = factory(secured, "APP").createContext("app", "secret")) {
                context.createProducer().send(context.createQueue("ORDERS"), "good");
            }
            deploy(ORDERED + " channel=APP userName=app password=secret port=" + secured.port());
            assertThat(notification("paused")).contains("MQRC_NOT_AUTHORIZED 2035", "GET,BROWSE,INQ on queue ORDERS");

            secured.mqsc(grant + "(GET,BROWSE,INQ)");
            awaitCommits(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ORDERED, "recoveryInterval=90"})
    void getsThatAreDisabledUnderARunningPort(String settings) throws Exception {
        deploy(settings, "good");
        awaitCommits(1);
        queueManager.mqsc("ALTER QLOCAL(ORDERS) GET(DISABLED)");
        send("good");
        assertThat(notification("paused")).contains("MQRC_GET_INHIBITED 2016", "GET(ENABLED) on queue ORDERS");

        queueManager.mqsc("ALTER QLOCAL(ORDERS) GET(ENABLED)");
        awaitCommits(2);
    }

    @Test
    void aPortRecoversSinceItsFirstAttempt() throws Exception {
        deploy(ORDERED + " queueName=ODRERS");
        awaitCondition(Condition.RECOVERING);
        String since = port.getStateSince();
        pass(60);
        assertThat(port.getStateSince()).isEqualTo(since);
    }

    @ParameterizedTest
    @CsvSource({ORDERED + ", 1, paused", FLOW + ", 1, failing", FLOW + ", 6, paused", "maximumRetries=2, 1, stopped"})
    void aFullReplyQueue(String settings, int messages, String event) throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(REPLIES) MAXDEPTH(0)");
        deploy(settings, Collections.nCopies(messages, "reply").toArray(String[]::new));
        String text = notification(event);
        assertThat(text).contains("MQRC_Q_FULL 2053", "raise its MAXDEPTH").doesNotContain("database", "REPLIES");
        assertThat(command("show", PORT)).containsPattern("shortCause: .*MQRC_Q_FULL 2053.*'REPLIES'");
        assertThat(port.getStatus().get("fault")).as("the connection is sound").isEmpty();

        queueManager.mqsc("ALTER QLOCAL(REPLIES) MAXDEPTH(10)");
        if (text.contains("Then start the port")) {
            port.start();
        }
        awaitCommits(messages);
    }

    @Test
    void aReplyWithoutAuthority() throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(REPLIES)");
        queueManager.faults().fail(Verb.MQPUT, "REPLIES", CMQC.MQRC_NOT_AUTHORIZED);
        deploy(ORDERED, "reply");
        assertThat(notification("paused")).contains("MQRC_NOT_AUTHORIZED 2035", "that user's authority");

        queueManager.faults().healAll();
        awaitCommits(1);
    }

    @ParameterizedTest
    @CsvSource({FLOW + " retryFor=3, 0", "maximumRetries=5, 2"})
    void aFullBackoutQueue(String settings, int threshold) throws Exception {
        fillBackoutQueue(threshold);
        String bad = "bad order ".repeat(10); // the port leaves the move of a tiny message to IBM's client
        deploy(settings, bad);
        assertThat(notification("backed_out")).contains("DLQ on QM1 holds 1", "MAXDEPTH of backout queue BOQ",
                "backout queue BOQ refused the message (MQRC_Q_FULL 2053)");

        queueManager.mqsc("ALTER QLOCAL(BOQ) MAXDEPTH(10)");
        send(bad, "good");
        awaitCommits(1);
        passUntil(() -> queueManager.queue("BOQ").depth() == 1 && port.getStatus().get("refusedMove").isEmpty());
    }

    @Test
    void aFullBackoutQueueWhereIbmsClientMoves() throws Exception {
        fillBackoutQueue(2);
        deploy("maximumRetries=5 engine=IBM", "bad");
        assertThat(notification("backed_out")).contains("Backout queue BOQ of ORDERS (port LP.ORDERS) is full");
    }

    private void fillBackoutQueue(int threshold) {
        queueManager.mqsc("""
                DEFINE QLOCAL(DLQ)
                ALTER QMGR DEADQ(DLQ)
                ALTER QLOCAL(BOQ) MAXDEPTH(0)
                ALTER QLOCAL(ORDERS) BOTHRESH(%d)""".formatted(threshold));
    }

    @Test
    void noQueueTakesTheMessage() throws Exception {
        queueManager.mqsc("ALTER QLOCAL(BOQ) PUT(DISABLED)\nALTER QMGR DEADQ(GONE)");
        deploy(ORDERED + " poisonExceptions=java.io.IOException", "bad", "good");
        assertThat(notification("stopped")).contains("BOQ refused the message (MQRC_PUT_INHIBITED 2051)",
                "GONE refused the message (MQRC_UNKNOWN_OBJECT_NAME 2085)", "PUT(ENABLED) on backout queue BOQ");

        queueManager.mqsc("ALTER QLOCAL(BOQ) PUT(ENABLED)");
        awaitCommits(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DELETE QLOCAL(BOQ)              | 2085 | Define backout queue BOQ
            ALTER QLOCAL(BOQ) MAXMSGL(100)  | 2030 | Raise MAXMSGL of backout queue BOQ
            ALTER QLOCAL(BOQ) PUT(DISABLED) | 2051 | PUT(ENABLED) on backout queue BOQ. For an alias
            ''                              | 2035 | PUT,PASSALL on backout queue BOQ
            """)
    void ibmsClientStopsOverARefusedMove(String fault, int reason, String advice) throws Exception {
        // On an exclusive queue, the port keeps IBM's consumer.
        queueManager.mqsc("ALTER QLOCAL(ORDERS) BOTHRESH(2) DEFSOPT(EXCL)\nALTER QMGR DEADQ(' ')\n" + fault);
        if (reason == CMQC.MQRC_NOT_AUTHORIZED) {
            queueManager.faults().fail(Verb.MQOPEN, "BOQ", reason);
        }
        deploy("maximumRetries=5", "bad order ".repeat(20));

        assertThat(notification("stopped")).contains("Backout queue BOQ refused the message", reason + ")", advice)
                .doesNotContain("before");

        port.start();
        passUntil(() -> port.getStops().get("NO_PLACE_FOR_MESSAGE") == 2 && port.getState().equals("STOPPED"));
        assertThat(command("show", PORT)).contains("Before the latest start, backout queue BOQ refused", advice);

        queueManager.faults().healAll();
        queueManager.mqsc("DEFINE QLOCAL(BOQ) REPLACE");
        send("good");
        port.start();
        awaitCommits(1);
    }

    @Test
    void getsThatAreDisabledBehindAnAlias() throws Exception {
        queueManager.mqsc("DEFINE QALIAS(ORDERS.AL) TARGET(ORDERS)\nALTER QLOCAL(ORDERS) GET(DISABLED)");
        deploy(ORDERED + " queueName=ORDERS.AL", "good");

        assertThat(notification("paused")).contains("on queue ORDERS.AL. For an alias, also set it on its target");

        queueManager.mqsc("ALTER QLOCAL(ORDERS) GET(ENABLED)");
        awaitCommits(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBadDeploymentOnAnOrderedPort(boolean firstIsMoved) throws Exception {
        deploy(ORDERED, "bad", "bad", "bad", "bad");
        assertThat(notification("paused")).contains("moved to BOQ after 2 minutes").doesNotContain("next message");
        assertThat(console.page(PORT)).contains("tests the next message, and moves nothing if that fails too");
        if (firstIsMoved) {
            port.moveWaiting(port.getLastFailedMessageId(), "alice");
        }
        pass(180);
        assertThat(console.page(PORT)).contains("Fix what makes every delivery fail, and do not move messages");
        assertThat(console.page(PORT)).doesNotContain("let the others pass", "The earliest move is", "Moved to")
                .contains("would be moved to BOQ");

        fixed = true;
        awaitCommits(firstIsMoved ? 3 : 4);

        fixed = false;
        send("bad");
        await().untilAsserted(() -> assertThat(console.page(PORT)).contains("let the others pass"));
    }

    @Test
    void withoutABackoutQueueTheDeadLetterQueueIsNamed() throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(DLQ)\nALTER QMGR DEADQ(DLQ)\nALTER QLOCAL(ORDERS) BOQNAME(' ')");
        deploy(ORDERED, "bad", "good");
        assertThat(notification("paused")).contains("moved to DLQ after 2 minutes");

        port.moveWaiting(port.getLastFailedMessageId(), "alice");
        awaitCommits(1);
        assertThat(queueManager.queue("DLQ").depth()).isOne();
    }

    @Test
    void aHungBeanThatNoServerRollsBack() throws Exception {
        deploy(ORDERED, "hang");
        awaitHang();
        assertThat(notification("stalled")).contains("release that or restart the server").doesNotContain("move");

        release.complete(null);
        awaitCommits(1);
    }

    @Test
    void aHungBeanThatTheServerHasRolledBack() throws Exception {
        deploy("maximumRetries=5 drainTimeout=1", "timeout", "good");
        awaitHang();
        assertThat(notification("stalled")).contains("move its message, then stop and start the port");

        port.handleMessage("move", "INPUT", port.getLastFailedMessageId(), "alice");
        CompletableFuture<Void> stop = CompletableFuture.runAsync(port::stop);
        passUntil(stop::isDone);
        port.start();
        awaitCommits(1);
    }

    @Test
    void aCommitThatFailsInTheServer() throws Exception {
        deploy(ORDERED, "commit");
        assertThat(notification("paused")).contains("the commit failed", "disk of its transaction log");
        assertThat(port.getLastFailure()).contains("the server's own transaction log").doesNotContain("to commit");
        Cause ofRelease090 = Cause.of("prepare refused", "", "prepare refused: the bean returned after 0 s, then "
                + "another resource of the transaction refused to commit; see the server's log");
        assertThat(port.getWaitingGroups()).extracting(OpenWaitingGroup::id).containsExactly(ofRelease090.variantId());

        fixed = true;
        awaitCommits(1);
    }
}
