// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.backstop.qmgr.QueuedMessage;
import io.github.backstop.qmgr.record.Recorder;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.servers.probe.ProbeServlet;
import io.github.backstop.servers.probe.Sender;
import io.github.backstop.servers.probe.WebSphereServlet;
import jakarta.jms.JMSException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What applications written for IBM's adapter do, tried by a probe application beside the order example. */
abstract class ApplicationsContract extends OrderExampleContract {

    private static final String OUT = "PROBE.OUT";
    private static final String DEFINITIONS = """
            DEFINE CHANNEL(PLAIN) CHLTYPE(SVRCONN)
            DEFINE CHANNEL(NARROW) CHLTYPE(SVRCONN) SHARECNV(1) MAXINST(20)
            DEFINE QLOCAL(PROBE.OUT) MSGDLVSQ(FIFO)
            DEFINE QLOCAL(PROBE.ECHO)
            DEFINE QLOCAL(PROBE.TX)
            DEFINE QLOCAL(PROBE.TRANSACTED) BOTHRESH(3) BOQNAME(PROBE.OUT)
            DEFINE QLOCAL(PROBE.MANAGER) BOTHRESH(3) BOQNAME(PROBE.OUT)
            SET AUTHREC OBJTYPE(QMGR) GROUP('apps') AUTHADD(CONNECT,INQ)
            SET AUTHREC PROFILE('SYSTEM.BASE.TOPIC') OBJTYPE(TOPIC) GROUP('apps') AUTHADD(PUB,SUB,RESUME)
            SET AUTHREC PROFILE('SYSTEM.DEFAULT.MODEL.QUEUE') OBJTYPE(QUEUE) GROUP('apps') AUTHADD(PUT,GET,INQ,DSP)
            SET AUTHREC PROFILE('PROBE.**') OBJTYPE(QUEUE) GROUP('apps') AUTHADD(PUT,GET,BROWSE,INQ,PASSALL)
            SET AUTHREC PROFILE('PROBE.USERNAME') OBJTYPE(QUEUE) GROUP('apps') AUTHADD(PUT)
            SET AUTHREC PROFILE('PROBE.USERNAME') OBJTYPE(QUEUE) PRINCIPAL('other') AUTHADD(GET,BROWSE,INQ)
            """;
    private static final String CHANNEL_TABLE = """
            {"channel": [{"name": "PLAIN", "type": "clientConnection",
              "clientConnection": {"connection": [{"host": "127.0.0.1", "port": 1414}], "queueManager": "GROUP"}}]}
            """;
    /** WildFly resolves the relative name in {@code @Resource(lookup)} under java:comp/env. */
    private static final String WILDFLY_BINDING = """
            <resource-env-ref>
              <resource-env-ref-name>jms/%1$s</resource-env-ref-name>
              <resource-env-ref-type>java.lang.Object</resource-env-ref-type>
              <lookup-name>java:/jms/%1$s</lookup-name>
            </resource-env-ref>
            """;

    private int earlier;

    /** The beans to deploy on this server. */
    abstract Set<ProbeBean> beans();

    /** Starts the server with the order example, the probe's resources, its two WARs and the beans. */
    abstract void install(Site site) throws Exception;

    abstract int httpPort();

    /** Whether the server needs a descriptor to complete a standard {@code @JMSDestinationDefinition}. */
    boolean overridesDefinitions() {
        return false;
    }

    @Override
    final void install() throws Exception {
        Site site = backend.site();
        for (ProbeBean bean : ProbeBean.values()) {
            backend.queueManager().mqsc("DEFINE QLOCAL(PROBE." + bean + ")");
            bean.write(backend, overridesDefinitions());
        }
        backend.queueManager().mqsc(DEFINITIONS);
        site.write(backend.localize(CHANNEL_TABLE), "ccdt.json");
        edition().adapt(new Archive().classes("WEB-INF/classes/", ProbeServlet.class, Sender.class)
                .text("WEB-INF/jboss-web.xml", Stream.of("queues", "topics", "other", "mainframe", "news")
                        .map(WILDFLY_BINDING::formatted).collect(Collectors.joining("", "<jboss-web>", "</jboss-web>")))
                .write(site.directory().resolve("probe.war")));
        edition().adapt(edition().warWithSpring().classes("WEB-INF/classes/", WebSphereServlet.class)
                .text("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\nDependencies: deployment.backstop.rar\n")
                .text("WEB-INF/beans.xml", "<beans xmlns='https://jakarta.ee/xml/ns/jakartaee' version=\"4.0\""
                        + " bean-discovery-mode='none'/>")
                .text("WEB-INF/jboss-web.xml", "<jboss-web>" + WILDFLY_BINDING.formatted("castable") + "</jboss-web>")
                .write(site.directory().resolve("websphere.war")));
        install(site);
    }

    @BeforeEach
    void skipMessagesOfEarlierTests() {
        earlier = backend.messages(OUT).size();
    }

    private List<String> sent() throws JMSException {
        return backend.texts(OUT).stream().skip(earlier).toList();
    }

    private QueuedMessage onlyMessage() {
        assertThat(backend.messages(OUT)).hasSize(earlier + 1);
        return backend.messages(OUT).get(earlier);
    }

    final String probe(String request) throws Exception {
        return Http.get(httpPort(), "/probe/" + request);
    }

    private String webSphere(String request) throws Exception {
        return Http.get(httpPort(), "/websphere/" + request);
    }

    private void run(String request) throws Exception {
        assertThat(probe(request)).isEqualTo("done");
    }

    final void assertSentBy(String user, String request) throws Exception {
        run(request);
        assertThat(onlyMessage().descriptor().userIdentifier().trim()).isEqualTo(user);
    }

    /** Finds the port by its default name, which must tell the bean from every other. */
    final ServerPort portOf(ProbeBean bean) {
        Pattern word = Pattern.compile("\\b" + bean + "\\b");
        return await().until(() -> ports.all().stream().filter(port -> word.matcher(port.toString()).find()).toList(),
                found -> found.size() == 1).get(0);
    }

    final Stream<ProbeBean> echoingBeans() {
        return beans().stream().filter(ProbeBean::echoes);
    }

    @ParameterizedTest
    @MethodSource("echoingBeans")
    void aBeanReceivesWithTheActivationPropertiesItCameWith(ProbeBean bean) throws Exception {
        awaitState(portOf(bean), "STARTED");
        backend.send(bean.destination(), bean.name());
        await().untilAsserted(() -> assertThat(backend.texts("PROBE.ECHO")).containsOnlyOnce(bean.name()));
    }

    @Test
    void aQueueObjectShapesTheMessageAndServesAsReplyTo() throws Exception {
        run("queue");
        assertThat(new String(onlyMessage().data(), EBCDIC)).isEqualTo("HELLO");
        var descriptor = onlyMessage().descriptor();
        assertThat(descriptor.priority()).isEqualTo(7);
        assertThat(descriptor.persistence()).isZero();
        assertThat(descriptor.expiry()).isBetween(1, 36_000);
        assertThat(descriptor.replyToQueue().trim()).isEqualTo("PROBE.LOOKUP");
    }

    @Test
    void aTopicConnectionFactoryPublishesAndSubscribesWithATopicObject() throws Exception {
        run("topic");
        assertThat(sent()).containsExactly("news");
    }

    @Test
    void aPoolWithAClientIdServesADurableSubscriber() throws Exception {
        run("durable?factory=jms/identified");
        assertThat(sent()).containsExactly("kept for shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"injected?factory=jms/probe", "kept?factory=jms/probe", "kept?factory=jms/untracked",
        "keptProducer?factory=jms/probe", "keptProducer?factory=jms/untracked"})
    void aSendSharesTheFateOfItsTransaction(String how) throws Exception {
        for (int call = 1; call <= 4; call++) {
            run(how + "&text=" + call + "&rollBack=" + (call % 2 == 0));
        }
        assertThat(sent()).containsExactly("1", "3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"jms/probe", "jms/untracked"})
    void aBeanThatConnectsOnceSendsInEachDeliverysTransaction(String factory) throws Exception {
        backend.send(ProbeBean.KEPT.destination(), factory);
        await().untilAsserted(() -> assertThat(sent()).containsExactly("delivery 3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jms/probe", "jms/untracked"})
    void noSendEscapesATransactionThatTimedOut(String factory) throws Exception {
        run("timeout?factory=" + factory);
        assertThat(sent()).as("one before the transaction, one after it").containsExactly("sent", "sent");
    }

    @ParameterizedTest
    @CsvSource({"probe, send", "other, send?factory=jms/other", "other, send?factory=jms/lowerCase",
        "other, send?factory=application", "other, sendAs?factory=application",
        "orders, sendAs?factory=application&user=orders&password=mq-secret",
        "other, sendAs?user=other&password=mq-secret"})
    void theCallersUserWinsOverTheFactorysAndThatOverTheAdapters(String user, String request) throws Exception {
        assertSentBy(user, request);
    }

    @ParameterizedTest
    @ValueSource(strings = {"application", "jms/probe", "jms/other"})
    void aWrongPasswordIsASecurityExceptionWithAnErrorCode(String factory) throws Exception {
        assertThat(probe("connectAs?user=other&password=wrong&factory=" + factory))
                .startsWith("error code JMSWMQ2013, security");
    }

    @ParameterizedTest
    @CsvSource({"jms/tlsOnPlain, TLS_ON_PLAIN, 2397", "jms/wrongPeer, WRONG_PEER, 2398"})
    void whenTlsCannotBeHadAsConfiguredNothingConnects(String factory, ProbeBean bean, String reason) throws Exception {
        assertThat(probe("send?factory=" + factory)).contains(reason);
        assertThat(sent()).isEmpty();
        ServerPort port = portOf(bean);
        await().untilAsserted(() -> assertThat(port.text("Reason")).contains(reason));
        assertThat(backend.queueManager().queue(bean.destination()).openInputCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jms/group", "jms/tuned"})
    void aFactoryTakesIbmsOtherProperties(String factory) throws Exception {
        assertSentBy("probe", "send?factory=" + factory);
    }

    @Test
    void aWebSphereFactoryHasLocalTransactionsOnSeveralSessions() throws Exception {
        backend.send("PROBE.TX", "returns");

        assertThat(webSphere("abandon")).contains("TransactionRolledBackException");
        assertThat(webSphere("getAbandon")).contains("TransactionRolledBackException");
        assertThat(webSphere("twoSessions")).isEqualTo("done");
        assertThat(sent()).containsExactly("second");
        assertThat(backend.texts("PROBE.TX")).containsExactly("returns");
    }

    /** For a server whose pool jms/evicting replaces a connection after each use. */
    final void assertTemporaryQueuesDoNotFillTheChannel() throws Exception {
        Recorder recorder = backend.queueManager().recorder().start();
        try {
            for (int round = 0; round < 25; round++) {
                assertThat(webSphere("temporary?factory=jms/evicting")).isEqualTo("echo");
            }
        } finally {
            recorder.stop();
        }
        assertThat(recorder.calls(Verb.MQCONN)).as("connections and their sessions").hasSizeGreaterThan(40);
    }

    @Test
    void codeThatNeverCommitsGetsAnExceptionAndIsLoggedOnce() throws Exception {
        assertThat(List.of(webSphere("abandon?factory=jms/probe"), webSphere("abandon?factory=jms/probe")))
                .allMatch(answer -> answer.contains("TransactionRolledBackException"));

        assertThat(sent()).isEmpty();
        await().untilAsserted(() -> assertThat(server.output()).containsOnlyOnce("BSTP2502W application websphere:"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRANSACTED", "MANAGER"})
    void springsListenerGetsPoisonThreeTimesBeforeItIsMoved(String how) throws Exception {
        backend.send("PROBE." + how, "poison");
        assertThat(webSphere("spring?how=" + how)).isEqualTo("done");
        try {
            await().untilAsserted(() -> assertThat(sent()).containsExactly("poison"));
        } finally {
            assertThat(webSphere("springStop")).isEqualTo("[poison, poison, poison]");
        }
    }

    @Test
    void anApplicationCastsDestinationsToIbmsClasses() throws Exception {
        assertThat(webSphere("cast")).isEqualTo("done");

        List<QueuedMessage> messages = backend.messages(OUT).stream().skip(earlier).toList();
        assertThat(messages).hasSize(2);
        assertThat(messages.get(0).data()).asString(StandardCharsets.UTF_8).isEqualTo("probe/castable");
        assertThat(messages.get(1).data()).asString(EBCDIC).isEqualTo(OUT);
    }

    @Test
    void anApplicationUsesIbmsBaseClasses() throws Exception {
        assertThat(webSphere("base?port=" + backend.site().mqPort())).isEqualTo("done");

        assertThat(sent()).containsExactly("base");
    }

    @Test
    void closingAConnectionClosesItsBrowsers() throws Exception {
        assertSentBy("probe", "browsers");
    }

    @Test
    void anApplicationsOwnContextMaySetAutoStartAcknowledgeAndRecover() throws Exception {
        assertSentBy("probe", "contextControls");
    }
}
