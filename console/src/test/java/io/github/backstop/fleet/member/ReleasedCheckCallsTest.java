// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.fleet.ports.PortQuestion;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.NodeId;
import io.github.backstop.port.check.Rule;
import io.github.backstop.port.check.ServerReport;
import io.github.backstop.ra.check.CheckMXBean;
import java.io.ObjectInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;

/** The file has the requests that the check has made since 0.11.0, and their replies, unencrypted. Never change it. */
class ReleasedCheckCallsTest {
    private static final Path FILE =
            Path.of("src/test/resources/io/github/backstop/console/released/check-calls.ser");
    private static final Finding OF_PORT = Rule.COUNTS_FAILURES.of("port LP.ORDERS", "it counts", "set the profile");
    private static final ServerReport OF_SERVER = new ServerReport(Optional.of(new NodeId("1", "set another")),
            List.of(Rule.WRAPPED_POSTGRESQL_XA.of("pool shop", "it is wrapped", "use the other class")));

    private final MBeanServer jmx = MBeanServerFactory.newMBeanServer();

    @Test
    void answersItsCallsAndReadsItsReplies() throws Exception {
        CheckMXBean check = FakePort.of(CheckMXBean.class, Map.of("AdapterId", "one",
                "checkPort", new String[][] {OF_PORT.toRow()}, "checkServer", OF_SERVER.toRows()));
        ObjectName name = new ObjectName("io.github.backstop:type=Check,name=\"LP.ORDERS\"");
        jmx.registerMBean(new StandardMBean(check, CheckMXBean.class, true), name);

        try (ObjectInputStream calls = new ObjectInputStream(Files.newInputStream(FILE))) {
            assertNext(calls, PortQuestion.adapterId(), "one");
            assertNext(calls, PortQuestion.portFindings(), List.of(OF_PORT));
            assertNext(calls, PortQuestion.serverReport(List.of("LP.ORDERS")), OF_SERVER);
        }
    }

    private <T> void assertNext(ObjectInputStream calls, PortQuestion<T> question, T expected) throws Exception {
        Object now = MBeanCall.result(MBeanCall.answer((Object[]) calls.readObject(), jmx));
        Object recorded = MBeanCall.result((Object[]) calls.readObject());
        assertThat(question.reader().apply(now)).isEqualTo(expected);
        assertThat(question.reader().apply(recorded)).isEqualTo(expected);
    }
}
