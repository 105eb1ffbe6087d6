// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.providers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.ejb.BackoutInterceptor;
import io.github.backstop.ejb.BackoutPolicy;
import io.github.backstop.ejb.MessageDisposition;
import io.github.backstop.fleet.ports.PortRefusedException;
import io.github.backstop.fleet.queues.QueueSession;
import io.github.backstop.port.management.ContentFilter;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.ScannedMessage;
import io.github.backstop.port.management.Transfer;
import io.github.backstop.port.management.Transfer.Action;
import io.github.backstop.port.management.TransferResult;
import io.github.backstop.ra.server.TestBean;
import jakarta.interceptor.InvocationContext;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InvalidObjectException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Every sample fails, is moved, and reaches the bean again as it was. */
abstract class CorpusContract extends Site<Broker> {
    private static final String ORDERS = "ORDERS";

    private final Map<String, Seen> first = new ConcurrentHashMap<>();
    private final List<Seen> again = new CopyOnWriteArrayList<>();
    private volatile boolean mended;

    /** A bean without a port. */
    @BackoutPolicy(backoutThreshold = 1, backoutRequeueQueue = BACKOUT, requeueConnectionFactory = PLAIN_FACTORY)
    private static final class Guarded {
    }

    private void onMessage(Message message) throws JMSException {
        Seen seen = Seen.of(message);
        if (!mended) {
            first.put(seen.label(), seen);
            throw new IllegalStateException("no stock");
        }
        again.add(seen);
    }

    @Test
    void aPortMovesThemInTheBeansTransaction() throws Exception {
        List<Sample> samples = sendAll(ORDERS);
        resendAndCompare(samples, deploy(ORDERS, TestBean.forgetful(ORDERS, (message, transaction) ->
                onMessage(message)), spec -> spec.setFailureDetails("true")));
    }

    @Test
    void aPortMovesThemForABeanWithoutATransaction() throws Exception {
        List<Sample> samples = sendAll(ORDERS);
        resendAndCompare(samples, deploy(ORDERS, TestBean.forgetfulWithoutTransaction(ORDERS,
                (message, transaction) -> onMessage(message)), spec -> { }));
    }

    @Test
    void theInterceptorMovesThemWithoutAPort() throws Exception {
        List<Sample> samples = sendAll(ORDERS);
        try (Connection connection = broker.factoryWithoutPrefetch().createConnection()) {
            Session session = connection.createSession(true, Session.SESSION_TRANSACTED);
            MessageConsumer consumer = session.createConsumer(session.createQueue(ORDERS));
            connection.start();
            for (int deliveries = 0; deliveries < 2 * samples.size(); deliveries++) {
                try {
                    new BackoutInterceptor().guard(callWith(consumer.receive(30_000)));
                    session.commit();
                } catch (IllegalStateException failure) {
                    session.rollback();
                }
            }
        }
        resendAndCompare(samples, deployStopped(ORDERS, (message, transaction) -> onMessage(message)));
    }

    private InvocationContext callWith(Message message) {
        assertThat(message).isNotNull();
        return ServerTransactions.proxy(InvocationContext.class, (self, method, arguments) -> {
            if (method.getName().equals("proceed")) {
                onMessage(message);
            }
            return switch (method.getName()) {
                case "getParameters" -> new Object[] {message};
                case "getTarget" -> new Guarded();
                default -> null;
            };
        });
    }

    private List<Sample> sendAll(String queue) throws Exception {
        List<Sample> samples = Samples.of(broker);
        send(queue, samples);
        return samples;
    }

    private void resendAndCompare(List<Sample> samples, ListenerPortMXBean port) {
        awaitDepth(BACKOUT, samples.size());
        awaitDepth(ORDERS, 0);
        mended = true;
        port.start();
        actOnAll(Action.RESEND);
        awaitDepth(ORDERS, 0);
        awaitDepth(BACKOUT, 0);

        assertThat(again).extracting(Seen::label)
                .containsExactlyInAnyOrderElementsOf(samples.stream().map(Sample::label).toList());
        assertThat(samples).allSatisfy(sample -> {
            Seen before = first.get(sample.label());
            assertThat(before.body()).isEqualTo(sample.body());
            assertThat(again).filteredOn(seen -> seen.label().equals(sample.label())).map(Seen::withoutOrigin)
                    .containsExactly(before.withAside(sample.setAside()));
        });
    }

    private static void actOnAll(Action action) {
        try (QueueSession session = console(ORDERS)) {
            for (ScannedMessage row : scan(ORDERS, ContentFilter.NONE)) {
                Transfer transfer = Transfer.of(action, BACKOUT, row.name(), ORDERS, false, "olga");
                assertThat(session.transferAll(List.of(transfer), List.of(), false).get(0))
                        .isEqualTo(new TransferResult(TransferResult.Status.DONE, ""));
            }
        }
    }

    @Test
    void theConsoleListsSearchesDownloadsAndDeletesThem() throws Exception {
        List<Sample> samples = sendAll(ORDERS);
        deploy(ORDERS, TestBean.forgetful(ORDERS, FAILS), spec -> spec.setFailureDetails("true"));
        awaitDepth(BACKOUT, samples.size());
        List<ScannedMessage> rows = scan(ORDERS, ContentFilter.NONE);

        assertThat(rows).hasSameSizeAs(samples);
        assertThat(List.of("never", "null", "stock", "queue", "[B@", "" + rows.get(0).time() / 100_000))
                .allSatisfy(text -> assertThat(search(ORDERS, text)).as(text).isEmpty());
        assertThat(List.of("about typed", "ANSWERS", "enquiry", "r-78", "ORD-1001:", rows.get(0).name(),
                rows.get(0).messageId())).allSatisfy(text -> assertThat(search(ORDERS, text)).as(text).hasSize(1));
        List<String> downloaded = new ArrayList<>();
        for (Sample sample : samples) {
            download(sample).ifPresent(body -> {
                assertThat(Seen.digest(body)).as(sample.label())
                        .isEqualTo(sample.body().equals(Seen.NULL) ? Seen.digest("") : sample.body());
                downloaded.add(sample.label());
            });
        }
        assertThat(downloaded).contains("typed", "empty-bytes", "stomp-bytes", "amqp-text");

        actOnAll(Action.DELETE);
        awaitDepth(BACKOUT, 0);
        awaitDepth(ORDERS, 0);
    }

    /** Empty if it is refused. */
    private static Optional<byte[]> download(Sample sample) throws IOException {
        List<ScannedMessage> rows = scan(ORDERS, new ContentFilter(Sample.LABEL + "=" + sample.label(), "", "", false))
                .stream().filter(ScannedMessage::matches).toList();
        assertThat(rows).hasSize(1);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        try (QueueSession session = console(ORDERS)) {
            assertThat(session.download(BACKOUT, rows.get(0).name(), body)).isTrue();
            return Optional.of(body.toByteArray());
        } catch (PortRefusedException refusal) {
            assertThat(refusal).hasMessageStartingWith("Downloading");
            return Optional.empty();
        }
    }

    @Test
    void withRetryForARejectionOrAPoisonExceptionMovesAMessageAtOnce() throws Exception {
        send(ORDERS, List.of(Sample.text("rejected"), Sample.text("poison")));
        TestBean bean = TestBean.transacted(ORDERS, (message, transaction) -> {
            if (message.getStringProperty(Sample.LABEL).equals("poison")) {
                throw new ArithmeticException("no price");
            }
            MessageDisposition.reject(message, "no customer");
        });
        deploy(ORDERS, bean, spec -> {
            spec.setBackoutThreshold("-1");
            spec.setRetryFor("600");
            spec.setPoisonExceptions(ArithmeticException.class.getName());
        });

        awaitDepth(BACKOUT, 2);
        assertThat(bean.bodies()).containsExactlyInAnyOrder("about rejected", "about poison");
    }

    /** Its class is missing on the server, or the client does not trust it. */
    private static final class Unreadable implements Serializable {
        private static final long serialVersionUID = 1L;

        private void readObject(ObjectInputStream in) throws IOException {
            throw new InvalidObjectException("of another version: " + in.available());
        }
    }

    @Test
    void anObjectThatCannotBeDeserializedIsMovedAsItIs() throws Exception {
        Sample.jms("unreadable", "", (session, producer) -> session.createObjectMessage(new Unreadable()))
                .sendTo(broker, ORDERS);
        deploy(ORDERS, TestBean.forgetful(ORDERS, (message, transaction) -> onMessage(message)), spec -> { });

        awaitDepth(BACKOUT, 1);
        assertThat(scan(ORDERS, ContentFilter.NONE)).extracting(ScannedMessage::format).containsExactly("object");
    }
}
