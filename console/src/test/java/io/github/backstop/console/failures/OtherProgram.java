// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import com.ibm.mq.MQException;
import com.ibm.mq.MQGetMessageOptions;
import com.ibm.mq.MQMessage;
import com.ibm.mq.MQPutMessageOptions;
import com.ibm.mq.MQQueue;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.move.MessageCopies;
import io.github.backstop.testing.corpus.Corpus;
import io.github.backstop.testing.corpus.Order;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Takes failed orders off their queues and puts them back, without Backstop's hearing of it. */
final class OtherProgram {
    private final Sender sender;
    private final Corpus corpus;
    private final Map<Order, MQMessage> taken = new LinkedHashMap<>();

    OtherProgram(Sender sender, Corpus corpus) {
        this.sender = sender;
        this.corpus = corpus;
    }

    List<Order> taken() {
        return List.copyOf(taken.keySet());
    }

    void take(Order order) throws MQException {
        MQQueue queue = sender.connection().accessQueue(FailedCorpus.place(order),
                CMQC.MQOO_BROWSE | CMQC.MQOO_INPUT_SHARED);
        Order found;
        do {
            found = corpus.withBody(MessageCopies.data(get(queue, CMQC.MQGMO_BROWSE_NEXT)));
        } while (!found.equals(order));
        taken.put(order, get(queue, CMQC.MQGMO_MSG_UNDER_CURSOR));
        queue.close();
    }

    void putBack(Order order, int priority) throws MQException {
        MQMessage message = taken.remove(order);
        message.priority = priority;
        MQQueue queue = sender.connection().accessQueue(FailedCorpus.place(order),
                CMQC.MQOO_OUTPUT | CMQC.MQOO_SET_ALL_CONTEXT);
        MQPutMessageOptions options = new MQPutMessageOptions();
        options.options = CMQC.MQPMO_SET_ALL_CONTEXT | CMQC.MQPMO_NO_SYNCPOINT;
        queue.put(message, options);
        queue.close();
    }

    private static MQMessage get(MQQueue queue, int which) throws MQException {
        MQMessage message = new MQMessage();
        MQGetMessageOptions options = new MQGetMessageOptions();
        options.options = which | CMQC.MQGMO_PROPERTIES_FORCE_MQRFH2 | CMQC.MQGMO_NO_SYNCPOINT;
        queue.get(message, options);
        return message;
    }
}
