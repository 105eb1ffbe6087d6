// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import io.github.backstop.qmgr.EndMode;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.mq.QuiesceNotice;
import io.github.backstop.ra.server.AdapterLog;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A connection stays open while it has a running or prepared branch. */
class OpenBranchTest extends OutboundFixture {
    private final AdapterLog log = new AdapterLog();

    @AfterEach
    void closeLog() {
        log.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aQuiescingQueueManagerGetsTheCommitAndThenTheDisconnect(boolean prepared) throws Exception {
        queueManager.recorder().start();
        container.begin();
        send("reply");
        if (prepared) {
            container.prepare();
        }
        FutureTask<Void> ended = inBackground(() -> {
            queueManager.end(EndMode.QUIESCE, Duration.ofMinutes(2));
            return null;
        });
        awaitRetirement();
        container.commit();
        ended.get(30, TimeUnit.SECONDS);
        assertThat(queueManager.recorder().calls(Verb.XA_COMMIT)).hasSize(1);
        assertThat(container.errorEvents).hasValue(0);
        assertThat(container.size()).isZero();
    }

    /** The client does not wait for an asynchronous put, so its failure shows only at prepare. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRefusedPrepareIsNotedForThePortOnlyDuringAQuiesce(boolean quiescing) throws Exception {
        beginWithFailedPut();
        if (quiescing) {
            inBackground(() -> {
                queueManager.end(EndMode.QUIESCE, Duration.ofMinutes(2));
                return null;
            });
            awaitRetirement();
        }

        assertPrepareIsRefused();

        assertThat(QuiesceNotice.seen().isPresent()).isEqualTo(quiescing);
    }

    @Test
    void aRunningQueueManagerThatRefusesTheUserIsNoOutage() throws Exception {
        beginWithFailedPut();
        queueManager.mqsc("""
                ALTER QMGR CHLAUTH(ENABLED)
                SET CHLAUTH('*') TYPE(ADDRESSMAP) ADDRESS('*') USERSRC(NOACCESS)
                """);

        assertPrepareIsRefused();

        assertThat(QuiesceNotice.seen()).isEmpty();
    }

    private void beginWithFailedPut() throws Exception {
        container.begin();
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(session.createQueue("queue:///OUT?putAsyncAllowed=1"));
            queueManager.faults().fail(Verb.MQPUT, "OUT", CMQC.MQRC_Q_FULL);
            producer.send(session.createTextMessage("reply"));
        }
    }

    private void assertPrepareIsRefused() {
        QuiesceNotice.clear();
        assertThatThrownBy(container::prepare).isInstanceOfSatisfying(XAException.class,
                refused -> assertThat(refused.errorCode).isEqualTo(XAException.XA_RBROLLBACK));
    }

    @Test
    void destroyWaitsForTheBranch() throws Exception {
        container.begin();
        send("reply");
        container.destroy(container.last());
        container.prepare();
        container.commit();
        assertThat(drain()).containsExactly("reply");
    }

    @Test
    void aBrokenConnectionFailsItsTransactionAndAKeptSessionRecoversInTheNext() throws Exception {
        container.begin();
        Session session = factory.createConnection().createSession();
        send(session, "debit");
        wire.cut();
        awaitRetirement();
        assertThatThrownBy(() -> send(session, "credit")).isInstanceOf(JMSException.class);
        assertThatThrownBy(container::commit).isInstanceOf(XAException.class);
        container.leave();
        container.begin();
        send(session, "again");
        container.commit();
        await().until(() -> queueManager.queue("OUT").depth() == 1);
        assertThat(container.size()).isEqualTo(1);
        assertThat(drain()).containsExactly("again");
    }

    private void awaitRetirement() {
        await().until(() -> log.lines().stream().anyMatch(line -> line.contains("BSTP0330W")
                && line.contains("(" + wire.port() + ")")));
    }
}
