// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.qmgr.record.Verb;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("client")
class ProducerCacheTest extends OutboundFixture {

    @BeforeEach
    void cacheTwo() {
        managed.setProducerCacheSize("2");
        queueManager.recorder().start();
    }

    @Test
    void aKeptProducerJoinsEachNewTransactionAndNoOther() throws Exception {
        container.begin();
        sendTo("OUT", "undone");
        container.rollback();
        container.begin();
        sendTo("OUT", "committed");
        container.commit();
        assertThat(calls(Verb.MQOPEN)).isEqualTo(1);

        sendTo("OUT", "at once");

        assertThat(drain()).containsExactly("committed", "at once");
    }

    @Test
    void nothingIsKeptByDefault() throws Exception {
        managed.setProducerCacheSize(null);

        sendTo("OUT", "one");

        assertThat(calls(Verb.MQCLOSE)).isEqualTo(1);
    }

    @Test
    void theOldestProducerIsClosedWhenTheCacheIsFull() throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(A)\nDEFINE QLOCAL(B)");
        sendTo("OUT", "one");
        sendTo("A", "two");
        assertThat(calls(Verb.MQCLOSE)).isZero();

        sendTo("B", "three");

        assertThat(calls(Verb.MQCLOSE)).isEqualTo(1);
        assertThat(drain()).containsExactly("one");
    }

    @Test
    void optionsOfAProducerOrDestinationDoNotReachTheNextUser() throws Exception {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(session.createQueue("OUT"));
            producer.setPriority(9);
        }
        sendTo("queue:///OUT?priority=7", "one");
        sendTo("OUT", "two");

        assertThat(queueManager.queue("OUT").browse()).extracting(message -> message.descriptor().priority())
                .containsExactly(7, 4);
    }

    @Test
    void aProducerThatFailedIsOpenedAgain() throws Exception {
        queueManager.faults().fail(Verb.MQPUT, "OUT", CMQC.MQRC_Q_FULL);
        assertThatThrownBy(() -> sendTo("OUT", "refused")).isInstanceOf(JMSException.class);
        queueManager.faults().healAll();

        sendTo("OUT", "accepted");

        assertThat(calls(Verb.MQOPEN)).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TEMPDYN", "PERMDYN"})
    void aReplyQueueThatIsCreatedAgainUnderItsNameGetsEveryReply(String type) throws Exception {
        queueManager.mqsc("DEFINE QMODEL(MODEL) DEFTYPE(" + type + ")");
        MQQueueManager requester = new MqConnector(Map.of("hostName", "127.0.0.1", "port",
                String.valueOf(queueManager.port()))).baseConnection();
        for (int run = 0; run < 3; run++) {
            MQQueue replies = requester.accessQueue("MODEL", CMQC.MQOO_INPUT_SHARED, null, "REPLIES", null);

            container.begin();
            sendTo("queue:///REPLIES?persistence=1", "reply");
            container.commit();

            assertThat(queueManager.queue("REPLIES").depth()).isEqualTo(1);
            replies.setCloseOptions(CMQC.MQCO_DELETE_PURGE);
            replies.close();
        }
        requester.disconnect();
    }

    @Test
    void aRepointedAliasTakesTheNextMessageInItsTransaction() throws Exception {
        queueManager.mqsc("DEFINE QLOCAL(OLD)\nDEFINE QALIAS(ALIAS) TARGET(OLD)");
        container.begin();
        sendTo("ALIAS", "before");
        container.commit();
        queueManager.mqsc("ALTER QALIAS(ALIAS) TARGET(OUT) FORCE");

        container.begin();
        sendTo("ALIAS", "undone");
        container.rollback();
        container.begin();
        sendTo("ALIAS", "after");
        container.commit();

        assertThat(drain()).containsExactly("after");
        assertThat(queueManager.recorder().calls(Verb.MQOPEN, "ALIAS")).hasSize(2);
    }

    @Test
    void aStaleHandleIsReplacedOnlyOnceForEachSend() {
        queueManager.faults().fail(Verb.MQPUT, "OUT", CMQC.MQRC_OBJECT_CHANGED);

        assertThatThrownBy(() -> sendTo("OUT", "refused")).isInstanceOf(JMSException.class);

        assertThat(calls(Verb.MQPUT)).isEqualTo(2);
        assertThat(calls(Verb.MQCLOSE)).isEqualTo(2);
    }

    @Test
    void anInvalidSizeIsRefused() {
        managed.setProducerCacheSize("-1");

        assertThatThrownBy(() -> sendTo("OUT", "one")).hasMessageContaining("producerCacheSize=-1");
    }

    private void sendTo(String queue, String text) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            session.createProducer(session.createQueue(queue)).send(session.createTextMessage(text));
        }
    }

    private int calls(Verb verb) {
        return queueManager.recorder().calls(verb, "OUT").size();
    }
}
