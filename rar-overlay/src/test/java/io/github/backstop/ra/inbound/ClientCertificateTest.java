// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.inbound;

import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import io.github.backstop.connector.MqConnector;
import io.github.backstop.connector.TlsQueueManager;
import io.github.backstop.port.check.CheckMXBean;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.ServerReport;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.status.Fault;
import io.github.backstop.port.status.StatusDetails;
import io.github.backstop.qmgr.EndMode;
import io.github.backstop.ra.config.ConnectionSettings;
import io.github.backstop.ra.mq.ConnectAdvice;
import io.github.backstop.ra.server.Ports;
import io.github.backstop.ra.server.TestBean;
import io.github.backstop.testing.KeptDir;
import jakarta.jms.Connection;
import jakarta.jms.Session;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.ObjectName;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("client")
class ClientCertificateTest {
    private final Instant now = Instant.now().truncatedTo(SECONDS);
    private final TestBean bean = TestBean.transacted("bean", (message, transaction) -> { });
    @KeptDir
    private Path directory;
    private TlsQueueManager secured;
    private Site site;

    @BeforeEach
    void start() throws Exception {
        secured = TlsQueueManager.start(directory, "DEFINE QLOCAL(Q1)");
        site = new Site("", secured.queueManager());
        site.adapter().giveAll(secured.properties());
    }

    @AfterEach
    void close() {
        site.close();
    }

    @ParameterizedTest
    @CsvSource({"-9, -1, expired on, -1, a renewed certificate", "1, 90, is not valid before, 1, clock"})
    @Tag("slow")
    void aPortNamesItsCertificateAndCommitsOnceThatIsReplaced(int from, int until, String words, int day, String advice)
            throws Exception {
        try (Connection connection = new MqConnector(secured.properties()).connection()) {
            Session session = connection.createSession();
            session.createProducer(session.createQueue("Q1")).send(session.createTextMessage("order"));
        }
        secured.renew(now.plus(from, DAYS), now.plus(until, DAYS));
        String fact = directory.resolve("app.p12") + " " + words + " " + now.plus(day, DAYS);

        ListenerPortMXBean port = site.activate("tls", bean, spec -> spec.setRecoveryRetries("1000"));
        Ports.awaitState("tls", "RECOVERING");

        assertThat(port.getReason()).contains(fact, advice).doesNotContain(TlsQueueManager.SECRET);
        Fault diagnosed = StatusDetails.read(port.getStatus()).fault();
        assertThat(diagnosed.problem()).contains(fact);
        assertThat(diagnosed.remedy()).contains(advice);
        assertThat(findings()).singleElement().asString().contains("WARNING", "CERTIFICATE_NOT_VALID", fact, advice);

        secured.renew(Instant.EPOCH, now.plus(31, DAYS));
        await().until(() -> port.getCommitted() == 1);
        assertThat(findings()).isEmpty();
    }

    @Test
    void theCheckReadsTheFileAsItIsWhileThePortRuns() throws Exception {
        secured.renew(Instant.EPOCH, now.plus(30, DAYS));
        site.start("tls", bean, spec -> { });
        assertThat(findings()).singleElement().asString()
                .contains("NOTE", "CERTIFICATE_EXPIRING", "expires on " + now.plus(30, DAYS));

        Files.writeString(directory.resolve("app.p12"), "damaged");
        assertThat(findings()).singleElement().asString().contains("UNCHECKED", "the store cannot be used");
    }

    @Test
    void anExpiredCertificateHidesNoOtherCause() throws Exception {
        secured.renew(Instant.EPOCH, now.minus(1, DAYS));

        assertThat(advice(CMQC.MQRC_HOST_NOT_AVAILABLE)).contains("expired", "nothing answers", "Start the queue man");
        assertThat(advice(CMQC.MQRC_GET_INHIBITED)).isEmpty();
    }

    @Test
    void anExpiredKeyBesideAValidOneIsNotBlamed() throws Exception {
        char[] secret = TlsQueueManager.SECRET.toCharArray();
        Path file = directory.resolve("app.p12");
        KeyStore both = KeyStore.getInstance(file.toFile(), secret);
        secured.renew(Instant.EPOCH, now.minus(1, DAYS));
        KeyStore expired = KeyStore.getInstance(file.toFile(), secret);
        both.setKeyEntry("old", expired.getKey("app", secret), secret, expired.getCertificateChain("app"));
        try (OutputStream out = Files.newOutputStream(file)) {
            both.store(out, secret);
        }

        assertThat(advice(CMQC.MQRC_Q_MGR_NOT_AVAILABLE)).isEmpty();
        assertThat(advice(CMQC.MQRC_HOST_NOT_AVAILABLE)).contains("nothing answers").doesNotContain("expired");
    }

    @Test
    void aBrokenConnectionIsNotBlamedOnTheCertificate() throws Exception {
        ListenerPortMXBean port = site.start("tls", bean, spec -> spec.setRecoveryInterval("3600"));
        secured.renew(Instant.EPOCH, now.minus(1, DAYS));

        secured.queueManager().end(EndMode.PREEMPTIVE, Duration.ZERO);

        Ports.awaitState("tls", "RECOVERING");
        assertThat(StatusDetails.read(port.getStatus()).fault().remedy()).startsWith("start the queue manager");
    }

    private String advice(int reason) {
        return ConnectAdvice.of(new MQException(CMQC.MQCC_FAILED, reason, this),
                ConnectionSettings.of(site.adapter(), null)).map(Fault::text).orElse("");
    }

    private static List<Finding> findings() throws JMException {
        CheckMXBean check = JMX.newMXBeanProxy(ManagementFactory.getPlatformMBeanServer(),
                new ObjectName("io.github.backstop:type=Check,name=\"tls\""), CheckMXBean.class);
        return ServerReport.ofRows(check.checkServer(new String[] {"tls"})).findings().stream()
                .filter(found -> found.subject().startsWith("queue manager")).toList();
    }
}
