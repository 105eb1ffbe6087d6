// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.delegate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.constants.CMQC;
import com.ibm.mq.jakarta.connector.ResourceAdapterImpl;
import com.ibm.mq.jakarta.connector.inbound.ActivationSpecImpl;
import com.ibm.mq.jakarta.jms.MQConnectionFactory;
import com.ibm.mq.jakarta.jms.MQQueue;
import com.ibm.msg.client.jakarta.wmq.WMQConstants;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenQueueSample;
import io.github.backstop.qmgr.EmbeddedQueueManager;
import io.github.backstop.qmgr.record.Verb;
import io.github.backstop.ra.BackstopActivationSpec;
import io.github.backstop.ra.BackstopResourceAdapter;
import io.github.backstop.ra.built.BuiltDelegate;
import io.github.backstop.ra.built.BuiltSpec;
import io.github.backstop.ra.config.ActivationConfig;
import io.github.backstop.ra.lifecycle.LeftBehind;
import io.github.backstop.ra.server.AdapterLog;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.ra.server.TestNaming;
import io.github.backstop.ra.server.TestServer;
import jakarta.resource.ResourceException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A port in front of the stand-in for IBM's adapter. */
class IbmAdapterTest {
    private final EmbeddedQueueManager queueManager = EmbeddedQueueManager.named("QM1")
            .mqsc("DEFINE QLOCAL(IN) BOTHRESH(3)").start();
    private final TestServer server = new TestServer();
    private final AdapterLog log = new AdapterLog();
    private final BackstopResourceAdapter adapter = new BackstopResourceAdapter();
    private final BackstopActivationSpec spec = new BackstopActivationSpec();

    /** As the builder generates it. */
    public static final class Built extends ActivationSpecImpl implements BuiltSpec {
        @Override
        public Map<String, String> portProperties() {
            return Map.of();
        }
    }

    @BeforeEach
    void start() throws Exception {
        adapter.start(server);
        spec.setResourceAdapter(adapter);
        spec.setListenerPort("ibm");
        spec.setDelegateClass(ResourceAdapterImpl.class.getName());
        spec.setDestination("IN");
        spec.setHostName("127.0.0.1");
        spec.setPort(String.valueOf(queueManager.port()));
    }

    @AfterEach
    void stop() {
        adapter.stop();
        LeftBehind.forget();
        server.close();
        log.close();
        queueManager.close();
    }

    private ListenerPortMXBean activate() throws ResourceException {
        adapter.endpointActivation(TestBean.transacted("ibm", (message, transaction) -> { }), spec);
        ListenerPortMXBean port = Ports.port("ibm");
        await().until(() -> Set.of("STARTED", "RECOVERING").contains(port.getState())
                || !port.getStoppedBy().isEmpty());
        return port;
    }

    @Test
    void theAdapterClassIsEnoughAndMaximumSessionsReachesMaxPoolDepth() throws Exception {
        assertThat(activate().getState()).isEqualTo("STARTED");
        assertThat(ResourceAdapterImpl.activeSpecifications()).extracting(ActivationSpecImpl::getMaxPoolDepth)
                .containsExactly(1);
        assertThat(log.lines()).noneMatch(line -> line.contains("BSTP034"));
    }

    @Test
    void anOverriddenMaximumSessionsIsLogged() throws Exception {
        spec.setDelegateActivationProperties("maxPoolDepth=2");
        activate();
        assertThat(log.lines()).anyMatch(line -> line.contains("BSTP0341W") && line.contains("maxPoolDepth=2"));
    }

    @Test
    void anUnknownAdapterGetsAWarningAboutMaximumSessions() throws Exception {
        spec.setDelegateClass(FakeAdapter.class.getName());
        spec.setDelegateActivationSpecClass(FakeActivationSpec.class.getName());
        FakeAdapter.failsToStart = false;
        activate();
        assertThat(log.lines()).anyMatch(line -> line.contains("BSTP0340W"));
    }

    @Test
    void aBackoutThresholdThatBothreshWouldPreemptIsRefused() throws Exception {
        spec.setBackoutThreshold("3");
        spec.setDiscardMessage("true");
        ListenerPortMXBean port = activate();
        assertThat(port.getReason()).contains("backoutThreshold=3", "BOTHRESH(3)", "BOTHRESH(0) on IN");
        queueManager.mqsc("ALTER QLOCAL(IN) BOTHRESH(4)");
        port.start();
        Ports.awaitState("ibm", "STARTED");
    }

    @Test
    void throughJmsTheDepthWatchNeitherBrowsesTheInputQueueNorReadsAhead() throws Exception {
        spec.setDiscardMessage("true"); // which rules out the port's own connection
        queueManager.mqsc("DEFINE QLOCAL(BOQ) DEFREADA(YES)");
        queueManager.recorder().start();
        MQConnectionFactory factory = new MQConnectionFactory();
        factory.setTransportType(WMQConstants.WMQ_CM_CLIENT);
        factory.setConnectionNameList("127.0.0.1(" + queueManager.port() + ")");
        spec.setBackoutThreshold("2");
        spec.setBackoutRequeueQueue("BOQ");
        spec.setRequeueConnectionFactory("jms/mq");
        try (TestNaming naming = TestNaming.open()) {
            naming.bind("jms/mq", factory);
            ListenerPortMXBean port = activate();

            port.refreshWatchedQueues(0, 0);
            await().until(() -> !port.getWatchedQueues().isEmpty());
            assertThat(port.getWatchedQueues()).extracting(OpenQueueSample::getQueue).containsExactly("BOQ");
            assertThat(queueManager.recorder().calls(Verb.MQOPEN, "BOQ"))
                    .filteredOn(open -> (open.options() & CMQC.MQOO_BROWSE) != 0).isNotEmpty()
                    .allMatch(open -> (open.options() & CMQC.MQOO_NO_READ_AHEAD) != 0);
        }
    }

    @Test
    void aCipherSuiteReachesTheAdapterAndTheInquiry() throws Exception {
        queueManager.recorder().start();
        spec.setBackoutThreshold("2");
        spec.setDiscardMessage("true");
        spec.setDelegateActivationProperties("sslCipherSuite=TLS_AES_128_GCM_SHA256;messageRetention=false");
        assertThat(activate().getState()).as("the channel has no TLS").isNotEqualTo("STARTED");
        assertThat(log.lines()).anyMatch(line -> line.contains("BSTP0342W"));
        assertThat(queueManager.recorder().calls(Verb.MQINQ)).isEmpty();
    }

    @Test
    void aSecurityPropertyThatWouldNotBeEnforcedIsRefused() throws Exception {
        adapter.setSslCipherSuite("TLS_AES_128_GCM_SHA256");
        assertThat(activate().getReason()).contains("sslCipherSuite", "would not enforce");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aBuiltRarFindsItsQueueInJndi(boolean useJndi) throws Exception {
        Built built = new Built();
        built.setUseJNDI(useJndi);
        built.setDestination(useJndi ? "jms/in" : null);
        built.setDestinationLookup(useJndi ? null : "jms/in");
        spec.setDestination(DelegateSource.destination(built));
        try (TestNaming naming = TestNaming.open()) {
            naming.bind("jms/in", new MQQueue("IN"));
            assertThat(new DelegateSource(ActivationConfig.of(spec, adapter), new BuiltDelegate(null, built)).queue())
                    .isEqualTo("queue:///IN");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, true", "NO, YES", "true, true"})
    void messagesThatThePortsSelectorLeavesOutStayOnTheQueue(String retention, String meanwhile) {
        ActivationSpecImpl built = new ActivationSpecImpl();
        built.setMessageRetention(retention);

        Runnable restore = new IbmSpec(built).select("JMSMessageID = 'ID:01'");
        assertThat(built.getMessageRetention()).isEqualTo(meanwhile);

        restore.run();
        assertThat(built.getMessageRetention()).isEqualTo(retention);
        assertThat(built.getMessageSelector()).isNull();
    }

    @Test
    void aBuiltRarTakesMaxPoolDepthOnlyFromABeanThatChangedIt() {
        Built built = new Built();
        assertThat(DelegateSource.maxPoolDepth(built)).isEmpty();
        built.setMaxPoolDepth(4);
        assertThat(DelegateSource.maxPoolDepth(built)).contains("4");
    }
}
