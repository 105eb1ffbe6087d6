// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQException;
import com.ibm.mq.constants.CMQC;
import com.ibm.mq.constants.MQConstants;
import io.github.backstop.fleet.member.Diagnoses;
import io.github.backstop.fleet.member.Diagnosis;
import io.github.backstop.fleet.member.FleetPort;
import io.github.backstop.fleet.ports.Ports;
import io.github.backstop.qmgr.record.Verb;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Gives every reason code in IBM's constants to a real port, and reads its diagnosis. */
@Tag("console")
@Timeout(value = 15, unit = TimeUnit.MINUTES) // nearly a thousand starts for each test
class EveryReasonTest extends WatchedOrders {

    private final Ports ports = new Ports(ManagementFactory.getPlatformMBeanServer());
    private final SoftAssertions softly = new SoftAssertions();
    private volatile RuntimeException thrown;

    @Override
    RuntimeException failure(String body) {
        return thrown;
    }

    private static Map<String, Integer> reasons() throws IllegalAccessException {
        Map<String, Integer> reasons = new TreeMap<>();
        for (Field field : MQConstants.class.getFields()) {
            if (field.getName().matches("MQRC(CF)?_.*") && field.getInt(null) != CMQC.MQRC_NONE) {
                reasons.put(field.getName(), field.getInt(null));
            }
        }
        assertThat(reasons).hasSizeGreaterThan(500);
        return reasons;
    }

    private Diagnosis diagnosis() {
        FleetPort alone = FleetPort.alone(ports.view(PORT));
        return Diagnoses.of(alone, alone.worst());
    }

    private Diagnosis diagnosisOfRefusedOpen(int reason) {
        queueManager.faults().fail(Verb.MQOPEN, "ORDERS", reason);
        port.start();
        // The client also reports a broken connection to its listener, whose stop can outlast the start.
        await().pollDelay(Duration.ZERO).until(() -> !port.getState().equals("STOPPING"));
        return diagnosis();
    }

    private String diagnosisOfNextFailure() {
        long delivered = port.getDelivered();
        port.start();
        // The port reconnects if the reason is that of a queue manager that shuts down.
        await().pollInterval(Duration.ofMillis(2)).until(() -> port.getDelivered() > delivered
                && port.getCondition().matches("STOPPED|RECOVERING") && port.getActiveSessions() == 0);
        return diagnosis().text();
    }

    @Test
    void ofAnOpening() throws Exception {
        deploy("recoveryRetries=0 initialState=STOPPED");
        Map<String, Integer> reasons = reasons();
        reasons.remove("MQRC_OBJECT_IN_USE"); // no fault: the port stands by
        reasons.forEach((name, reason) -> {
            softly.assertThat(diagnosisOfRefusedOpen(reason).text()).as(port.getReason()).contains(name, " " + reason);
        });
        softly.assertAll();
    }

    @Test
    void theReasonsOfAQueueManagerThatEndsAreOneAlert() throws Exception {
        deploy("recoveryRetries=0 initialState=STOPPED");
        assertThat(Stream.of(2161, 2162, 2202, 2203, 2009, 2059, 2538)
                .map(reason -> diagnosisOfRefusedOpen(reason).code()).distinct()).hasSize(1);
    }

    @Test
    void ofABean() throws Exception {
        deploy("maximumRetries=1 initialState=STOPPED", "bad");
        reasons().forEach((name, reason) -> {
            JMSException linking = new JMSException("a secret");
            linking.setLinkedException(new MQException(CMQC.MQCC_FAILED, reason, this));
            thrown = new IllegalStateException(reason % 2 == 0 ? linking : linking.getLinkedException());
            softly.assertThat(diagnosisOfNextFailure()).contains(name, " " + reason).doesNotContain("secret");
        });
        softly.assertAll();
    }

    @Test
    void aTextThatQuotesAReasonIsNone() throws Exception {
        deploy("maximumRetries=1 initialState=STOPPED", "bad");
        thrown = new JMSRuntimeException("com.ibm.mq.MQException: reason '2053' ('MQRC_Q_FULL')", "2053");
        assertThat(diagnosisOfNextFailure()).doesNotContain("2053");
    }
}
