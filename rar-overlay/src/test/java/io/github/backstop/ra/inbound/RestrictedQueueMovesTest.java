// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQQueue;
import com.ibm.mq.MQQueueManager;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageName;
import io.github.backstop.connector.move.QueueCursor;
import java.util.Hashtable;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The mover's cursor on an exclusive queue, and on a z/OS shared queue without an index by MsgId. */
@Tag("client")
class RestrictedQueueMovesTest extends MoverFixture {
    private Hashtable<String, Object> address() {
        return new Hashtable<>(Map.of(CMQC.HOST_NAME_PROPERTY, "127.0.0.1",
                CMQC.PORT_PROPERTY, site.queueManager().port(), CMQC.CHANNEL_PROPERTY, "SYSTEM.DEF.SVRCONN"));
    }

    @Test
    void waitsBrieflyForAnExclusiveHandle() throws Exception {
        put("Q1", Original.text("wanted"));
        MQQueueManager holder = new MQQueueManager("QM1", address());
        MQQueue exclusive = holder.accessQueue("Q1", CMQC.MQOO_INPUT_EXCLUSIVE);
        assertThatThrownBy(() -> QueueCursor.open(holder, "Q1", QueueCursor.INPUT)).hasMessageContaining("2042");
        AtomicInteger opens = new AtomicInteger();
        MQQueueManager mover = new MQQueueManager("QM1", address()) {
            @Override
            public MQQueue accessQueue(String name, int options) throws MQException {
                if (opens.incrementAndGet() == 3) {
                    exclusive.close();
                }
                return super.accessQueue(name, options);
            }
        };

        assertThat(QueueCursor.open(mover, "Q1", QueueCursor.INPUT).next(null, 0, 0)).isPresent();
        assertThat(opens).hasValue(3);
        mover.disconnect();
        holder.disconnect();
    }

    @Test
    void scansAQueueThatRefusesGetsByMsgId() throws Exception {
        site.send("before");
        put("Q1", Original.text("wanted"));
        site.send("behind");
        AtomicInteger refusals = new AtomicInteger();
        MQQueueManager mover = new MQQueueManager("QM1", address()) {
            @Override
            public MQQueue accessQueue(String queue, int options) throws MQException {
                return new MQQueue(this, queue, options, null, null, null) {
                    @Override
                    public void get(MQMessage message, MQGetMessageOptions get) throws MQException {
                        if (get.matchOptions == CMQC.MQMO_MATCH_MSG_ID) {
                            refusals.incrementAndGet();
                            throw new MQException(CMQC.MQCC_FAILED, CMQC.MQRC_MSG_ID_ERROR, this);
                        }
                        super.get(message, get);
                    }
                };
            }
        };

        MQMessage found = QueueCursor.open(mover, "Q1", QueueCursor.INPUT)
                .seek(MessageName.of(Original.MESSAGE_ID, ""), QueueCursor.WHOLE, any -> true).orElseThrow();

        assertThat(found.readLine()).isEqualTo("wanted");
        assertThat(refusals).hasValue(1);
        mover.disconnect();
    }
}
