// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.jakarta.connector.inbound.ActivationSpecImpl;
import io.github.backstop.connector.DirectorySocketFactory;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.connector.TlsQueueManager;
import io.github.backstop.formats.MessageDescriptor;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenQueueSample;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.MqConnections;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestNaming;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Consumer;
import javax.management.JMX;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Behind IBM's adapter, moves and operator actions use the port's own connection where it can have one. */
@Tag("client")
class IbmMovesTest extends IbmSite {

    /** Names an exit that only the adapter's archive has. */
    public static final class WithExit extends ActivationSpecImpl {
        private String securityExit;

        public String getSecurityExit() {
            return securityExit;
        }

        public void setSecurityExit(String value) {
            securityExit = value;
        }
    }

    private MessageDescriptor descriptor(String queue) {
        return site.queueManager().queue(queue).browse().get(0).descriptor();
    }

    private static void assertSameMessage(MessageDescriptor copy, MessageDescriptor original) {
        assertThat(copy).usingRecursiveComparison().comparingOnlyFields("messageId", "userIdentifier", "putApplName",
                "putDate", "putTime")
                .isEqualTo(original);
    }

    private static Consumer<BackstopActivationSpec> moving() {
        return spec -> {
            spec.setMaximumRetries("-1");
            spec.setBackoutThreshold("2");
        };
    }

    @ParameterizedTest
    @CsvSource({"EAGER, true", "PATIENT, true", "EAGER, false", "PATIENT, false"})
    void aMoveKeepsIdAndContextAndNeedsNoFactory(String habit, boolean transacted) throws Exception {
        queues("BOTHRESH(0)");
        site.send("bad", "good");
        MessageDescriptor original = descriptor("Q1");
        TestBean listener = transacted ? bean : TestBean.withoutTransaction("bean", (message, transaction) -> {
            if (message.getBody(String.class).equals("bad")) {
                throw Service.UNKNOWN;
            }
        });
        ListenerPortMXBean port = site.start(PORT, listener, behind("habit=" + habit).andThen(moving()));

        await().until(() -> port.getMoved() == 1 && port.getCommitted() == 1);
        assertSameMessage(descriptor("BOQ"), original);
        assertThat(listener.bodies()).containsExactlyInAnyOrder("bad", "bad", "good");
        assertLabels("Q1", 2362);
    }

    private void assertLabels(String queue, Integer reason) throws JMSException {
        Message moved = site.receive("BOQ");
        assertThat(moved.getBody(String.class)).isEqualTo("bad");
        assertThat(moved.getObjectProperty("backstop_queue")).isEqualTo(queue);
        assertThat(moved.getObjectProperty("backstop_reason")).isEqualTo(reason);
    }

    @Test
    void aMessageWithoutRoomForItsQueueAndReasonIsMovedWithoutThem() throws Exception {
        queues("BOTHRESH(0)");
        site.send("bad");
        site.queueManager().mqsc("ALTER QLOCAL(BOQ) MAXMSGL(" + site.queue("Q1").browse().get(0).data().length + ")");
        MessageDescriptor original = descriptor("Q1");
        ListenerPortMXBean port = start("EAGER", moving());

        await().until(() -> port.getMoved() == 1);
        assertSameMessage(descriptor("BOQ"), original);
        assertLabels(null, null);
    }

    @Test
    void aSecondMoveReplacesTheReasonOfTheFirst() throws Exception {
        queues("BOTHRESH(0)");
        site.sendTo("queue:///Q1?targetClient=1", "bad, without JMS headers");
        ListenerPortMXBean port = start("EAGER", moving());
        await().until(() -> port.getMoved() == 1);
        port.stop("alice");
        String id = port.browseMessages("backout", 1).get(0).getMessageId();

        port.handleMessage("resend", "backout", id, "alice");
        port.handleMessage("move", "input", id, "alice");

        assertThat(site.queue("BOQ").browse().get(0).data()).asString(StandardCharsets.ISO_8859_1)
                .containsOnlyOnce("<backstop_queue>Q1<").containsOnlyOnce("<backstop_reason").contains(">65536<")
                .endsWith("bad, without JMS headers");
    }

    @Test
    void aRejectedMessageIsMovedToBoqnameWithoutAThresholdOnThePort() throws Exception {
        queues("BOTHRESH(3)");
        TestBean rejecting = TestBean.transacted("bean", (message, transaction) ->
                Ports.port(PORT).rejectMessage(message.getJMSMessageID(), "", "no such customer"));
        ListenerPortMXBean port = site.start(PORT, rejecting, behind(""));
        site.send("bad");

        await().until(() -> port.getMoved() == 1);
        assertThat(site.bodies("BOQ")).containsExactly("bad");
        assertThat(rejecting.bodies()).hasSize(1);
    }

    @Test
    void operatorsWorkOnAPortThatHasNeverStartedAndAListingMovesNothing() throws Exception {
        queues("BOTHRESH(1)");
        site.send("bad");
        MessageDescriptor original = descriptor("Q1");
        ListenerPortMXBean before = site.activate(PORT, bean, spec -> { });
        await().until(() -> before.getStoppedBy().equals("POISON")); // the message's count is now BOTHRESH
        site.deactivateAll();
        ListenerPortMXBean port = site.activate(PORT, bean, behind("").andThen(spec ->
                spec.setInitialState("STOPPED")));
        await().until(() -> !port.isStarting());

        String id = port.browseMessages("input", 10).get(0).getMessageId();
        assertThat(site.backoutCounts("Q1")).containsExactly(1);
        port.refreshWatchedQueues(0, 10_000);
        await().untilAsserted(() -> assertThat(port.getWatchedQueues()).extracting(OpenQueueSample::getQueue)
                .contains("Q1", "BOQ"));
        port.handleMessage("move", "input", id, "alice");
        assertSameMessage(descriptor("BOQ"), original);
        port.handleMessage("resend", "backout", id, "alice");
        assertSameMessage(descriptor("Q1"), original);

        QueueAccessMXBean access = JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(), accessName(),
                QueueAccessMXBean.class);
        String session = access.open(0);
        assertThat(access.read(session, "Q1", id, 1000)).isNotNull();
        assertThat(access.depth(session, "Q1")).isOne();
        site.deactivateAll();
        assertThat(ManagementFactory.getPlatformMBeanServer().isRegistered(accessName())).isFalse();
    }

    @Test
    void aJmsCopyFromAnotherQueueIsNotResentToThisOne() throws Exception {
        queues("");
        site.queueManager().mqsc("DEFINE QLOCAL(OTHER)");
        ListenerPortMXBean port = start("EAGER", spec -> { });
        try (Connection connection = new MqConnections(ConnectionSettings.of(site.adapter(), null)).connection()) {
            Session session = connection.createSession();
            Message copy = session.createTextMessage("foreign");
            copy.setStringProperty("backstop_queue", "OTHER");
            session.createProducer(session.createQueue("BOQ")).send(copy);

            assertThatThrownBy(() -> port.handleMessage("resend", "backout", copy.getJMSMessageID(), "alice"))
                    .hasMessageContaining("sent to queue OTHER");
        }
    }

    private static ObjectName accessName() throws MalformedObjectNameException {
        return new ObjectName("io.github.backstop:type=QueueAccess,name=" + ObjectName.quote(PORT));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"OTHER.DLQ | | deadLetterQueue=OTHER.DLQ",
        "| messageRetention=NO | messageRetention", "| securityExit=shop.Exit | Exit"})
    void theJmsMoveStaysWhereThePortCannotHaveItsOwnConnection(String deadLetterQueue, String pairs, String why)
            throws Exception {
        queues("BOTHRESH(0)");
        try (TestNaming naming = withFactory("SYSTEM.DEF.SVRCONN"); AdapterLog log = new AdapterLog()) {
            ListenerPortMXBean port = start("EAGER", moving().andThen(spec -> {
                spec.setBackoutRequeueQueue("BOQ");
                spec.setRequeueConnectionFactory("jms/mq");
                spec.setDeadLetterQueue(deadLetterQueue);
                spec.setDelegateActivationSpecClass(WithExit.class.getName());
                spec.setDelegateActivationProperties(pairs);
            }));
            site.send("bad");

            await().until(() -> port.getMoved() == 1);
            assertThat(site.receive("BOQ").getStringProperty("backstop_queue")).isEqualTo("Q1");
            assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP0343W") && line.contains(why));
        }
    }

    @Test
    @Tag("adapter")
    void theJmsMoveStaysWhereOnlyTheFactorysUserMayMove() throws Exception {
        site = Site.secured("""
                DEFINE QLOCAL(Q1)
                DEFINE QLOCAL(BOQ)
                DEFINE CHANNEL(APP) CHLTYPE(SVRCONN)
                SET AUTHREC OBJTYPE(QMGR) PRINCIPAL('app') AUTHADD(CONNECT, INQ)
                SET AUTHREC PROFILE(Q1) OBJTYPE(QUEUE) PRINCIPAL('app') AUTHADD(GET, BROWSE, INQ)
                """, "app", "secret");
        try (TestNaming naming = withFactory("APP"); AdapterLog log = new AdapterLog()) {
            start("EAGER", moving().andThen(spec -> {
                spec.setDelegateActivationProperties("channel=APP;userName=app;password=secret");
                spec.setBackoutRequeueQueue("BOQ");
                spec.setRequeueConnectionFactory("jms/mq");
            }));

            assertThat(log.lines()).anyMatch(line -> line.startsWith("BSTP0343W") && line.contains("PASSALL"));
        }
    }

    @Test
    @Tag("adapter")
    void thePortConnectsWithTheAdaptersTlsSettingsAndPassword(@TempDir Path directory) throws Exception {
        String mqsc = "DEFINE QLOCAL(BOQ)\nDEFINE QLOCAL(Q1) BOQNAME(BOQ)";
        TlsQueueManager secure = TlsQueueManager.start(directory, mqsc);
        site = new Site(mqsc, secure.queueManager());
        try (Connection connection = new MqConnector(secure.properties()).connection()) {
            Session session = connection.createSession();
            session.createProducer(session.createQueue("Q1")).send(session.createTextMessage("bad"));
        }
        MessageDescriptor original = descriptor("Q1");
        ListenerPortMXBean port = start("EAGER", moving().andThen(spec -> spec.setDelegateActivationProperties(
                "channel=TLS;userName=app;password=" + TlsQueueManager.SECRET
                        + ";sslCipherSuite=TLS_AES_128_GCM_SHA256;"
                        + "sslSocketFactory=" + DirectorySocketFactory.class.getName() + "(" + directory + ")")));

        await().until(() -> port.getMoved() == 1);
        assertSameMessage(descriptor("BOQ"), original);
    }

    @Test
    void theExplanationKnowsTheQueuesBackoutQueue() throws Exception {
        queues("BOTHRESH(0)");
        ListenerPortMXBean port = start("EAGER", spec -> spec.setRetryFor("900"));

        assertThat(port.explain().getSteps()).anyMatch(step -> step.contains("BOQ"))
                .noneMatch(step -> step.contains("wrapped"));
    }

    @Test
    void withoutItsOwnConnectionThePortRefusesWhatNeedsOneAndSaysWhy() throws Exception {
        queues("BOTHRESH(0)");
        ListenerPortMXBean port = site.activate(PORT, bean, behind("").andThen(spec -> {
            spec.setRetryFor("900");
            spec.setDelegateActivationProperties("messageRetention=false");
        }));

        await().untilAsserted(() -> assertThat(port.getReason()).contains("retryFor", "no MQ connection of its own",
                "messageRetention"));
        assertThat(port.getStoppedBy()).isEqualTo("CONFIGURATION");
    }
}
