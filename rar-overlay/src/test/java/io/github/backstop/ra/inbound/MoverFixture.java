// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import com.ibm.mq.MQException;
import com.ibm.mq.MQQueueManager;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.TestBean;
import jakarta.resource.ResourceException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** A queue manager with Q1, BOQ and DLQ, and a bean that fails on bodies that begin with "bad". */
abstract class MoverFixture {
    static final String QUEUES = "DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ)\nDEFINE QLOCAL(DLQ)\n"
            + "ALTER QMGR DEADQ(DLQ)\n";
    /** A put to the alias NEWS publishes on the topic "news". */
    static final String NEWS = "DEFINE TOPIC(NEWS) TOPICSTR('news')\n"
            + "DEFINE QALIAS(NEWS) TARGTYPE(TOPIC) TARGET(NEWS)\n";
    /** Every {@link Original} has this id, and the same put time and correlation id. */
    static final String ID = "ID:" + "11".repeat(24);

    final Site site = new Site(QUEUES);
    final TestBean bean = TestBean.transacted("bean", (message, transaction) -> {
        if (message.getBody(String.class).startsWith("bad")) {
            throw new IllegalStateException("no such customer");
        }
    });

    @AfterEach
    void close() {
        site.close();
    }

    void put(String queue, Original... messages) throws MQException {
        MQQueueManager connection = new MqConnections(ConnectionSettings.of(site.adapter(), null)).baseConnection();
        for (Original message : messages) {
            message.put(connection, queue);
        }
        connection.disconnect();
    }

    ListenerPortMXBean stoppedPort(String queue) throws ResourceException {
        return site.activate("LP." + queue, TestBean.transacted(queue, (message, transaction) -> { }), spec -> {
            spec.setQueueName(queue);
            spec.setInitialState("STOPPED");
        });
    }

    List<QueuedMessage> on(String queue) {
        return site.queueManager().queue(queue).browse();
    }
}
