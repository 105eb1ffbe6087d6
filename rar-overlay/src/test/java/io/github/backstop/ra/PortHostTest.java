// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.common.property.InvalidPropertyException;
import io.github.backstop.connector.TlsQueueManager;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.testing.KeptDir;
import io.github.backstop.testing.Undeclared;
import io.github.backstop.testing.Waits;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PortHostTest {
    private static final String QUEUES = """
            DEFINE QLOCAL(IN) BOTHRESH(3) BOQNAME(BOQ)
            DEFINE QLOCAL(ONCE) BOTHRESH(1) BOQNAME(BOQ)
            DEFINE QLOCAL(OUT)
            DEFINE QLOCAL(BOQ)
            """;

    @KeptDir
    private Path directory;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<String> seen = new CopyOnWriteArrayList<>();
    private final MQConnectionFactory factory = new MQConnectionFactory();
    private EmbeddedQueueManager queueManager;
    private PortHost host;

    @AfterEach
    void close() {
        host.close();
        assertThat(Ports.all()).isEmpty();
        threads.shutdown();
        queueManager.close();
    }

    private void host(Map<String, String> forAll) throws JMSException {
        if (queueManager == null) {
            queueManager = EmbeddedQueueManager.named("QM1").mqsc(QUEUES).start();
        }
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setHostName("127.0.0.1");
        factory.setPort(queueManager.port());
        Map<String, String> all = new HashMap<>(Map.of("maximumRetries", "-1", "stateDirectory", directory.toString()));
        all.putAll(forAll);
        host = new PortHost(threads, all);
    }

    private HostedPort start(Map<String, String> own, PortListener listener) {
        Map<String, String> all = new HashMap<>(Map.of("listenerPort", "hosted", "destination", "IN"));
        all.putAll(own);
        HostedPort port = host.create(factory, all, listener);
        port.start();
        return port;
    }

    @ParameterizedTest
    @CsvSource({"retryFor, 60", "description, none"})
    void aNewSelectorWaitsForTheBacklog(String name, String value) throws JMSException {
        host(Map.of());
        Map<String, String> own = new HashMap<>(Map.of("destinationType", "jakarta.jms.Topic", "destination", "news",
                "subscriptionDurability", "Durable", "subscriptionName", "audit", name, value));
        start(own, this::obey);
        Ports.awaitState("hosted", "STARTED");
        host.close();
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(context.createTopic("news"), "waiting");
        }

        host(Map.of());
        own.put("messageSelector", "JMSPriority = 4");
        ListenerPortMXBean port = start(own, this::obey).management();

        await().untilAsserted(() -> assertThat(port.getState() + " " + port.getReason()).startsWith("STOPPED")
                .contains("delete 1 message"));
    }

    /** Replies, and then does what the message says. */
    private void obey(Message message, Session session) throws JMSException {
        String text = message.getBody(String.class);
        seen.add(text);
        session.createProducer(session.createQueue("OUT")).send(session.createTextMessage(text));
        if (text.contains("commit")) {
            session.commit();
        } else if (text.contains("rollback")) {
            session.rollback();
        }
        if (text.contains("throw")) {
            throw new IllegalArgumentException(text);
        }
        if (text.contains("checked")) {
            Undeclared.raise(new IOException(text));
        }
    }

    private void send(String... texts) {
        try (JMSContext context = factory.createContext()) {
            for (String text : texts) {
                context.createProducer().send(context.createQueue("IN"), text);
            }
        }
    }

    private int depth(String queue) {
        return queueManager.queue(queue).depth();
    }

    @Test
    void messageAndReplyAreOneLocalTransactionWhichTheListenerMayEnd() throws JMSException {
        host(Map.of());
        send("throw", "rollback", "commit and throw", "good");
        HostedPort port = start(Map.of(), this::obey);

        await().until(() -> depth("IN") == 0 && port.management().getCommitted() == 2);
        assertThat(seen).containsExactly("throw", "throw", "throw", "rollback", "rollback", "rollback",
                "commit and throw", "good");
        assertThat(depth("BOQ")).isEqualTo(2);
        assertThat(depth("OUT")).isEqualTo(2);
    }

    @Test
    void anUndeclaredCheckedExceptionCountsAsAnUncheckedOne() throws JMSException {
        host(Map.of());
        send("checked", "commit and checked", "good");
        HostedPort port = start(Map.of(), this::obey);

        await().until(() -> depth("IN") == 0 && seen.contains("good") && depth("OUT") >= 2);
        assertThat(seen).containsExactly("checked", "checked", "checked", "commit and checked", "good");
        assertThat(depth("BOQ")).isEqualTo(1);
        assertThat(depth("OUT")).isEqualTo(2);
        assertThat(port.management().getRolledBack()).isEqualTo(3);
        assertThat(port.management().getLastFailure()).contains("IOException: checked").doesNotContain("Undeclared");
    }

    @ParameterizedTest
    @ValueSource(strings = {"none", "production"})
    void aListenerMayCloseAConsumerOfItsOwn(String profile) throws JMSException {
        host(Map.of("profile", profile));
        queueManager.mqsc("ALTER QLOCAL(IN) BOTHRESH(0)");
        send("one", "two");
        HostedPort port = start(Map.of(), (message, session) ->
                session.createConsumer(session.createQueue("OUT")).close());

        await().until(() -> port.management().getCommitted() == 2);
    }

    @Test
    void aSessionThatWaitsForAMessageIsNoDeliveryInFlight() throws JMSException {
        host(Map.of("maximumSessions", "3"));
        Semaphore finish = new Semaphore(0);
        HostedPort port = start(Map.of(), (message, session) -> Waits.holdUninterruptibly(finish::tryAcquire));
        send("one");
        await().until(finish::hasQueuedThreads);
        int active = port.management().getActiveSessions();
        finish.release();

        assertThat(active).isOne();
        await().until(() -> port.management().getActiveSessions() == 0);
    }

    @Test
    void aSessionIsOfNoUseAfterItsDelivery() throws JMSException {
        host(Map.of());
        send("good");
        AtomicReference<Session> kept = new AtomicReference<>();
        HostedPort port = start(Map.of(), (message, session) -> kept.set(session));
        await().until(() -> port.management().getCommitted() == 1);
        port.stop().join();

        assertThatThrownBy(kept.get()::commit).hasMessageContaining("has ended");
    }

    @ParameterizedTest
    @CsvSource({"shop, 1", "another, 0"})
    void aKeptProducerServesAnotherPortOnlyWithTheSameConnectionAndNeverCommitsIt(String application, int sent)
            throws JMSException {
        host(Map.of());
        send("first");
        AtomicReference<Session> keptSession = new AtomicReference<>();
        AtomicReference<MessageProducer> kept = new AtomicReference<>();
        HostedPort first = start(Map.of("applicationName", "shop"), (message, session) -> {
            keptSession.set(session);
            kept.set(session.createProducer(session.createQueue("OUT")));
        });
        await().until(() -> first.management().getCommitted() == 1);
        first.close();

        send("commit", "send");
        start(Map.of("listenerPort", "second", "applicationName", application), (message, session) -> {
            kept.get().send(message);
            if (message.getBody(String.class).equals("commit")) {
                keptSession.get().commit();
            }
        });
        await().until(() -> queueManager.queue("IN").isSettledAt(0));
        assertThat(depth("OUT")).isEqualTo(sent);
        assertThat(depth("BOQ")).isEqualTo(2 - sent);
    }

    @ParameterizedTest
    @ValueSource(strings = {"OUT", "queue://QM1/OUT"})
    void anUnclosedProducerLeavesNeitherItsHandleNorItsOptions(String queue) throws JMSException {
        host(Map.of());
        queueManager.mqsc("ALTER QMGR MAXHANDS(10)");
        send(Collections.nCopies(15, "good").toArray(String[]::new));
        start(Map.of(), (message, session) -> {
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            int before = producer.getPriority();
            producer.setPriority(7);
            producer.send(message);
            seen.add(before + " " + message.getJMSPriority() + " " + message.getJMSDestination().getClass().getName());
        });

        await().until(() -> queueManager.queue("IN").isSettledAt(0));
        assertThat(seen).hasSize(15).containsOnly("4 7 com.ibm.mq.jakarta.jms.MQQueue");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue:///OUT", "queue://QM1/OUT", "queue:///OUT?priority=-1&persistence=-1",
        "queue://QM1/OUT?priority=-1&persistence=-1", "queue:///OUT?priority=2&persistence=2&expiry=0",
        "queue://QM1/OUT?priority=2&persistence=2&expiry=0"})
    void settersAndADestinationsOptionsCombineAsOnTheClient(String queue) throws JMSException {
        host(Map.of());
        PortListener sending = (message, session) -> {
            MessageProducer producer = session.createProducer(session.createQueue(queue));
            producer.setPriority(7);
            producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            producer.setTimeToLive(600_000);
            producer.send(session.createMessage());
        };
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            sending.onMessage(null, session);
            send("good");
            start(Map.of(), sending);
            await().until(() -> queueManager.queue("OUT").isSettledAt(2));

            connection.start();
            MessageConsumer replies = session.createConsumer(session.createQueue("OUT"));
            assertThat(options(replies.receive())).isEqualTo(options(replies.receive()));
        }
    }

    private static String options(Message message) throws JMSException {
        return message.getJMSPriority() + " " + message.getJMSDeliveryMode() + " " + (message.getJMSExpiration() > 0);
    }

    @Test
    void aRefusedSendWithoutADestinationThrowsToo() throws JMSException {
        host(Map.of());
        queueManager.mqsc("ALTER QLOCAL(OUT) MAXDEPTH(0)");
        send("good");
        HostedPort port = start(Map.of(), (message, session) -> {
            session.createProducer(null).send(session.createQueue("OUT"), message);
            seen.add("sent");
        });

        await().until(() -> port.management().getRolledBack() == 3);
        assertThat(seen).isEmpty();
    }

    @Test
    void theHostsStopKeepsTheCountersAndOnlyAnOperatorsStopLasts() throws JMSException {
        host(Map.of("profile", "production"));
        send("one");
        HostedPort port = start(Map.of(), this::obey);
        await().until(() -> port.management().getCommitted() == 1);
        port.stop().join();
        assertThat(Ports.port("hosted").getState()).isEqualTo("STOPPED");
        assertThat(port.isRunning()).isFalse();

        send("two");
        port.start();
        await().until(() -> port.management().getCommitted() == 2);
        port.stop().join();
        port.close();
        port.close();

        HostedPort next = start(Map.of(), this::obey);
        Ports.awaitState("hosted", "STARTED").stop("operator");
        next.start();
        assertThat(next.isRunning()).isFalse();
        next.close();
        HostedPort last = start(Map.of(), this::obey);
        await().until(() -> last.management().getStoppedBy().equals("OPERATOR"));
    }

    @Test
    void anInheritedValueThatCannotApplyIsLeftOutAndAnOwnIsRefused() throws JMSException {
        host(Map.of("outageDetection", "true", "outagePause", "1"));
        try (AdapterLog log = new AdapterLog("io.github.backstop")) {
            start(Map.of("listenerPort", "topic", "destination", "news", "destinationType", "jakarta.jms.Topic"),
                    this::obey);
            start(Map.of("listenerPort", "once", "destination", "ONCE"), this::obey);
            start(Map.of(), this::obey);

            Map.of("topic", "false", "once", "false", "hosted", "true").forEach((name, detects) ->
                    assertThat(Ports.awaitState(name, "STARTED").getSettings())
                            .containsEntry("outageDetection", detects));
            await().until(() -> log.lines().stream().filter(line -> line.startsWith("BSTP1726W")).count() == 2);
            assertThat(log.lines()).anyMatch(line -> line.matches("BSTP4301W port topic.*outagePause.*"));
        }
        assertThatThrownBy(() -> host.check(factory, Map.of("destination", "news",
                "destinationType", "jakarta.jms.Topic", "outageDetection", "true")))
                .hasMessageContaining("outageDetection=true is invalid");
        assertThatThrownBy(() -> new PortHost(threads, Map.of("maximumRetrys", "1")))
                .hasMessageContaining("maximumRetries");
    }

    @Test
    void aPortThatReconnectsForEverAlsoOutlastsAFullBackoutQueue() throws JMSException {
        host(Map.of("recoveryRetries", String.valueOf(Integer.MAX_VALUE), "recoveryInterval", "1"));
        queueManager.mqsc("ALTER QLOCAL(BOQ) PUT(DISABLED)\nALTER QMGR DEADQ(' ')");
        send("throw", "good");
        HostedPort port = start(Map.of(), this::obey);
        await().until(() -> !port.management().getStops().isEmpty() || !port.management().getProblem().isEmpty());
        assertThat(port.isRunning()).isTrue();

        queueManager.mqsc("ALTER QLOCAL(BOQ) PUT(ENABLED)");
        await().until(() -> depth("BOQ") == 1 && depth("IN") == 0);
        assertThat(seen).contains("good");
    }

    @ParameterizedTest
    @CsvSource({"false, TLS_AES_128_GCM_SHA256", "true, ANY_TLS12_OR_HIGHER", "true, ECDHE_ECDSA_AES_128_GCM_SHA256"})
    void consumerAndMoverUseTheFactorysTlsAndLogin(boolean asSpec, String cipher) throws Exception {
        queueManager = TlsQueueManager.start(directory,
                QUEUES + "ALTER CHANNEL(TLS) CHLTYPE(SVRCONN) SSLCIPH(" + cipher + ")").queueManager();
        host(Map.of());
        char[] secret = TlsQueueManager.SECRET.toCharArray();
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(directory.resolve("app.p12").toFile(), secret), secret);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(KeyStore.getInstance(directory.resolve("trust.p12").toFile(), secret));
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        factory.setChannel("TLS");
        factory.setStringProperty(asSpec ? WMQConstants.WMQ_SSL_CIPHER_SPEC : WMQConstants.WMQ_SSL_CIPHER_SUITE,
                cipher);
        factory.setSSLSocketFactory(tls.getSocketFactory());
        factory.setStringProperty(WMQConstants.USERID, "app");
        factory.setStringProperty(WMQConstants.PASSWORD, TlsQueueManager.SECRET);
        factory.setBooleanProperty(WMQConstants.USER_AUTHENTICATION_MQCSP, true);
        send("throw", "good");

        HostedPort port = start(Map.of("backoutThreshold", "2"), this::obey);
        await().until(() -> port.management().getMoved() == 1 && port.management().getCommitted() == 1);
        assertThat(port.management().getSettingsInForce()).noneMatch(setting ->
                setting.getValue().contains(TlsQueueManager.SECRET));
    }

    @Test
    void ordinaryValuesOfAFactoryAreCarriedOver() throws Exception {
        host(Map.of());
        factory.setPort(1);
        factory.setStringProperty(WMQConstants.WMQ_CONNECTION_NAME_LIST, "127.0.0.1(" + queueManager.port() + ")");
        factory.setAppName("orders");
        factory.setCCSID(1208);
        factory.setTargetClientMatching(false);
        factory.setTemporaryModel("SYSTEM.DEFAULT.MODEL.QUEUE");
        factory.setTempQPrefix("APP.*");
        factory.setMsgBatchSize(20);
        factory.setPollingInterval(100);
        factory.setMsgCompList(List.of(WMQConstants.WMQ_COMPMSG_ZLIBFAST, WMQConstants.WMQ_COMPMSG_NONE));
        factory.setClientReconnectOptions(WMQConstants.WMQ_CLIENT_RECONNECT);
        send("good");

        HostedPort port = start(Map.of(), this::obey);
        await().until(() -> port.management().getCommitted() == 1);
        assertThat(port.management().getSettingsInForce().stream().map(one -> one.getName() + "=" + one.getValue()))
                .contains("applicationName=orders", "CCSID=1208", "messageCompression=ZLIBFAST,NONE");
        factory.setQueueManager("QM1");
        factory.setCCDTURL(directory.resolve("ccdt.json").toUri().toURL());
        HostedPort listed = start(Map.of("listenerPort", "listed"), this::obey);
        assertThat(listed.management().getSettingsInForce()).anyMatch(one -> one.getValue().endsWith("ccdt.json"));
    }

    @Test
    void whatCannotBeCarriedOverIsRefused() throws JMSException {
        host(Map.of());
        Map<String, String> properties = Map.of("destination", "IN");
        factory.setStringProperty(WMQConstants.PASSWORD, "a.secret.token");
        assertThatThrownBy(() -> host.check(factory, properties)).isInstanceOf(InvalidPropertyException.class)
                .hasMessageContaining("tokenFile").hasMessageNotContaining("secret");

        factory.setStringProperty(WMQConstants.USERID, "app");
        factory.setSSLCertStores("ldap://127.0.0.1:1");
        assertThatThrownBy(() -> host.check(factory, properties)).isInstanceOf(InvalidPropertyException.class)
                .hasMessageContaining("CERT_STORES");
    }
}
