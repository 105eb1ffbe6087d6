// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.server.Wire;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** A queue manager with the queue OUT, and a connection factory for it in a test container. */
abstract class OutboundFixture {
    final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1").mqsc("DEFINE QLOCAL(OUT)").start();
    final Wire wire = new Wire(queueManager.port());
    final TestContainer container = new TestContainer(wire.port());
    final BackstopManagedConnectionFactory managed = new BackstopManagedConnectionFactory();
    final BackstopConnectionFactory factory = container.deploy(managed);

    @AfterEach
    void stop() {
        container.close();
        wire.close();
        queueManager.close();
    }

    void send(String text) {
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createQueue("OUT"), text);
        }
    }

    static void send(Session session, String text) throws JMSException {
        session.createProducer(session.createQueue("OUT")).send(session.createTextMessage(text));
    }

    /** Removes the committed messages from OUT, and checks that there are no others. */
    List<String> drain() {
        try (JMSContext context = factory.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue("OUT"));
            List<String> texts = Stream.generate(() -> consumer.receiveBodyNoWait(String.class))
                    .takeWhile(Objects::nonNull).toList();
            assertThat(queueManager.queue("OUT").depth()).isZero();
            return texts;
        }
    }

    static <T> FutureTask<T> inBackground(Callable<T> work) {
        FutureTask<T> task = new FutureTask<>(work);
        Thread thread = new Thread(task, "application");
        thread.setDaemon(true);
        thread.start();
        return task;
    }
}
