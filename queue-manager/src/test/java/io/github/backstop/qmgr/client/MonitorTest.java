// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import com.ibm.mq.constants.CMQCFC;
import com.ibm.mq.headers.pcf.PCFMessage;
import com.ibm.mq.headers.pcf.PCFMessageAgent;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import jakarta.jms.JMSContext;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What monitoring tools read: queue depth events, and status attributes from their built-in lists. */
@ClientTest
class MonitorTest {

    private static final String EVENTS = "SYSTEM.ADMIN.PERFM.EVENT";

    private final EmbeddedQueueManager mq = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(Q)").start();
    private final RunningQueueManager running = new RunningQueueManager(mq);

    @AfterEach
    void stop() {
        mq.close();
    }

    @Test
    void eachDepthEventComesOnceAndEnablesTheNext() throws Exception {
        mq.mqsc("ALTER QMGR PERFMEV(ENABLED)\nALTER QLOCAL(Q) MAXDEPTH(4) QDEPTHHI(50) QDEPTHLO(25) QDPHIEV(ENABLED)");
        MQQueueManager connection = new MQQueueManager("QM1", BaseConnection.properties(running));
        MQQueue queue = connection.accessQueue("Q", CMQC.MQOO_OUTPUT | CMQC.MQOO_INPUT_SHARED);
        MQQueue events = connection.accessQueue(EVENTS, CMQC.MQOO_INPUT_SHARED);

        for (int put = 1; put <= 6; put++) {
            assertThat(SecuredQueueManager.reason(() -> queue.put(new MQMessage())))
                    .isEqualTo(put > 4 ? CMQC.MQRC_Q_FULL : 0);
        }
        for (int get = 1; get <= 4; get++) {
            queue.get(new MQMessage());
        }

        assertEvent(events, CMQC.MQRC_Q_DEPTH_HIGH, 2, 2, 0);
        assertEvent(events, CMQC.MQRC_Q_FULL, 4, 2, 0);
        assertEvent(events, CMQC.MQRC_Q_DEPTH_LOW, 4, 0, 3);
        assertThat(mq.queue(EVENTS).depth()).isZero();
        assertThat(Mqsc.answer(mq, "DIS QL(Q)")).contains("QDPHIEV(ENABLED)", "QDPLOEV(DISABLED)", "QDPMAXEV(ENABLED)");
        connection.disconnect();
    }

    private static void assertEvent(MQQueue events, int reason, int highDepth, int puts, int gets) throws Exception {
        MQMessage message = new MQMessage();
        MQGetMessageOptions options = new MQGetMessageOptions();
        options.options = CMQC.MQGMO_CONVERT;
        events.get(message, options);
        PCFMessage event = new PCFMessage(message);
        assertThat(message.format).isEqualTo(CMQC.MQFMT_EVENT);
        assertThat(List.of(event.getType(), event.getCommand(), event.getReason()))
                .containsExactly(CMQCFC.MQCFT_EVENT, CMQCFC.MQCMD_PERFM_EVENT, reason);
        assertThat(event.getStringParameterValue(CMQC.MQCA_BASE_OBJECT_NAME).strip()).isEqualTo("Q");
        assertThat(Stream.of(CMQC.MQIA_HIGH_Q_DEPTH, CMQC.MQIA_MSG_ENQ_COUNT, CMQC.MQIA_MSG_DEQ_COUNT)
                .map(event::getParameterValue)).containsExactly(highDepth, puts, gets);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ALTER QMGR PERFMEV(DISABLED)", "ALTER QLOCAL(" + EVENTS + ") MAXDEPTH(0)"})
    void aPutSucceedsWithoutAnEventWhenEventsAreOffOrTheirQueueIsFull(String command) throws Exception {
        mq.mqsc("ALTER QMGR PERFMEV(ENABLED)\nALTER QLOCAL(Q) MAXDEPTH(1) QDPHIEV(ENABLED)\n" + command);
        try (JMSContext context = new JmsClient(running).context()) {
            context.createProducer().send(context.createQueue("Q"), "hello");
        }
        assertThat(mq.queue("Q").depth()).isOne();
        assertThat(mq.queue(EVENTS).depth()).isZero();
    }

    @Test
    void channelsOfClientsAndOfQueueManagersCountTheirTraffic() throws Exception {
        try (LinkedQueueManagers linked = new LinkedQueueManagers()) {
            linked.first().mqsc("START CHANNEL(QM1.TO.QM2)");
            linked.awaitStatus("RUNNING");
            int[] counters = {CMQCFC.MQIACH_BYTES_SENT, CMQCFC.MQIACH_BYTES_RECEIVED, CMQCFC.MQIACH_BUFFERS_SENT,
                CMQCFC.MQIACH_BUFFERS_RECEIVED};
            PCFMessage inquiry = new PCFMessage(CMQCFC.MQCMD_INQUIRE_CHANNEL_STATUS);
            inquiry.addParameter(CMQCFC.MQCACH_CHANNEL_NAME, "*");
            inquiry.addParameter(CMQCFC.MQIACH_CHANNEL_INSTANCE_ATTRS, IntStream.concat(IntStream.of(counters),
                    IntStream.of(CMQCFC.MQCACH_MCA_JOB_NAME, CMQCFC.MQCACH_LOCAL_ADDRESS, CMQCFC.MQCACH_REMOTE_VERSION,
                            CMQCFC.MQCACH_REMOTE_PRODUCT, CMQCFC.MQCACH_SSL_CIPHER_SPEC)).toArray());

            assertThat(new PCFMessageAgent(linked.connection()).send(inquiry)).hasSize(2).allSatisfy(status -> {
                for (int counter : counters) {
                    assertThat(status.getIntParameterValue(counter)).isPositive();
                }
                assertThat(status.getStringParameterValue(CMQCFC.MQCACH_MCA_JOB_NAME)).isNotBlank();
            });
        }
    }

    @Test
    void theLogSizesAreAnswered() throws Exception {
        try (Administrator administrator = new Administrator(running)) {
            PCFMessage status = administrator.pcf(new PCFMessage(CMQCFC.MQCMD_INQUIRE_Q_MGR_STATUS))[0];
            assertThat(Stream.of(CMQCFC.MQIACF_RESTART_LOG_SIZE, CMQCFC.MQIACF_REUSABLE_LOG_SIZE,
                    CMQCFC.MQIACF_ARCHIVE_LOG_SIZE, CMQCFC.MQIACF_MEDIA_LOG_SIZE, CMQCFC.MQIACF_LOG_IN_USE,
                    CMQCFC.MQIACF_LOG_UTILIZATION).map(status::getParameterValue)).containsOnly(0);
        }
    }
}
