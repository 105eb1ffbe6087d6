// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.awaitility.Awaitility.await;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.record.RecordedCall;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.outbound.BackstopManagedConnectionFactory;
import io.github.backstop.ra.server.EnlistingPool;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestRegistry;
import io.github.backstop.ra.server.TestTransaction;
import io.github.backstop.ra.server.Wire;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;

/** A site behind a proxy whose beans have a connection factory, the queue OUT and a stand-in for a database. */
abstract class ReplyingSite {

    static final String QUEUES = """
            DEFINE QLOCAL(BOQ)
            DEFINE QLOCAL(OUT)
            DEFINE QLOCAL(OTHER)
            DEFINE QLOCAL(Q1) BOTHRESH(3) BOQNAME(BOQ)""";

    final Site site;
    final Wire wire;
    final BackstopManagedConnectionFactory managed = new BackstopManagedConnectionFactory();
    final List<String> rows = new CopyOnWriteArrayList<>();
    final EnlistingPool pool = new EnlistingPool();
    /** The proxy's count at each call of a bean. */
    private final List<Long> answersAtDelivery = new CopyOnWriteArrayList<>();
    final ConnectionFactory factory;

    ReplyingSite() {
        this(new Site(QUEUES));
    }

    ReplyingSite(Site site) {
        this.site = site;
        site.time().holdLimits(true); // after a late look at the order, a batch would have only one message
        wire = new Wire(site.queueManager().port());
        site.server().offer(TestRegistry.OPEN);
        site.adapter().setPort(String.valueOf(wire.port()));
        site.adapter().setQueueWatchInterval("0");
        managed.setResourceAdapter(site.adapter());
        factory = (ConnectionFactory) managed.createConnectionFactory(pool);
    }

    @AfterEach
    void close() throws ResourceException {
        site.time().holdLimits(false);
        site.deactivateAll();
        pool.close();
        site.close();
        wire.close();
    }

    TestBean bean(TestBean.Handler handler) {
        return TestBean.transacted("bean", (message, transaction) -> {
            answersAtDelivery.add(wire.roundTrips());
            handler.handle(message, transaction);
        });
    }

    ListenerPortMXBean start(TestBean bean, Consumer<BackstopActivationSpec> values) throws ResourceException {
        return site.start("port", bean, values);
    }

    /** Starts a port, and waits until it has committed the messages, which arrive together. */
    ListenerPortMXBean deliver(TestBean bean, Consumer<BackstopActivationSpec> values, String... bodies)
            throws Exception {
        ListenerPortMXBean port = start(bean, values);
        site.send(bodies);
        await().until(() -> port.getCommitted() == bodies.length);
        return port;
    }

    /** Another application receives the selected message and rolls back. */
    void backOut(String selector) throws JMSException {
        try (Connection other = new MqConnections(ConnectionSettings.of(site.adapter(), null)).connection()) {
            other.start();
            Session session = other.createSession(true, Session.SESSION_TRANSACTED);
            Objects.requireNonNull(session.createConsumer(session.createQueue("Q1"), selector).receiveNoWait());
            session.rollback();
        }
    }

    static String[] numbered(int count) {
        return IntStream.range(0, count).mapToObj(String::valueOf).toArray(String[]::new);
    }

    /** Opens a connection, a session and a producer for each reply, as most beans do. */
    void reply(String queue, String text) throws JMSException {
        reply(queue, text, () -> { });
    }

    void reply(String queue, String text, Runnable beforeSend) throws JMSException {
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            beforeSend.run();
            producer.send(session.createTextMessage(text));
        }
    }

    /** Enlists a second resource, which keeps the row if it is committed. */
    void write(String row, TestTransaction transaction) {
        transaction.enlist((XAResource) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {XAResource.class}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "isSameRM" -> false;
                    case "prepare" -> XAResource.XA_OK;
                    case "commit" -> rows.add(row);
                    default -> null;
                }));
    }

    /**
     * Returns the lower quartile of the round trips for that many deliveries in a row. The mean would depend on the
     * machine's speed, because a session returns to the finder once a second.
     */
    long roundTripsFor(int deliveries) {
        List<Long> costs = new ArrayList<>();
        for (int i = deliveries; i < answersAtDelivery.size(); i++) {
            costs.add(answersAtDelivery.get(i) - answersAtDelivery.get(i - deliveries));
        }
        return costs.stream().sorted().toList().get(costs.size() / 4);
    }

    /** Call it from a bean. Returns whether its delivery has no XA branch. */
    boolean isLocal() {
        return calls(Verb.XA_START).size() == calls(Verb.XA_END).size();
    }

    boolean isClosed(String queue) {
        Predicate<RecordedCall> done = call -> call.object().equals(queue) && !call.failed();
        return calls(Verb.MQOPEN).stream().filter(done).count() == calls(Verb.MQCLOSE).stream().filter(done).count();
    }

    List<RecordedCall> calls(Verb verb) {
        return site.calls(verb);
    }
}
