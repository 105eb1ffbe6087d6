// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.backstop.console.testing.FakePort;
import io.github.backstop.fleet.queues.ListenerPortMXBean;
import io.github.backstop.fleet.queues.QueueAccessMXBean;
import io.github.backstop.port.management.OpenForecast;
import io.github.backstop.port.management.SavedSettings;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.StatusDetails;
import io.github.backstop.port.status.SubscriptionQueues;
import java.io.ObjectInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerConnection;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.management.openmbean.CompositeData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The file has the latest release's requests and replies unencrypted, because a row's key ends with its server. */
@Tag("slow")
class ReleasedCallsTest {
    private static final Path FILES = Path.of("src/test/resources/io/github/backstop/console/released");

    /** The first three calls are those of Apply. */
    private static final List<Function<Object, Object>> READERS = List.of(
            reply -> OpenForecast.from((CompositeData) reply), reply -> SavedSettings.from((CompositeData) reply),
            reply -> reply, reply -> answering(QueueAccessMXBean.class, reply).getSubscription(),
            reply -> PortStatus.read(answering(ListenerPortMXBean.class, reply).getStatus()),
            reply -> StatusDetails.read(answering(ListenerPortMXBean.class, reply).getStatus()),
            reply -> StatusDetails.read(answering(ListenerPortMXBean.class, reply).getStatus()),
            reply -> StatusDetails.read(answering(ListenerPortMXBean.class, reply).getStatus()));

    @Test
    void answersItsCallsAndReadsItsReplies() throws Exception {
        MBeanServer jmx = server();
        Path file = FILES.resolve("calls.ser");

        try (ObjectInputStream calls = new ObjectInputStream(Files.newInputStream(file))) {
            for (Function<Object, Object> reader : READERS) {
                Object now = MBeanCall.result(MBeanCall.answer((Object[]) calls.readObject(), jmx));
                Object recorded = MBeanCall.result((Object[]) calls.readObject());
                assertThat(reader.apply(now)).isEqualTo(reader.apply(recorded));
            }
        }
    }

    static MBeanServer server() throws Exception {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        FakePort.full("LP.ORDERS").with("applySettings", "Applied.").in(jmx);
        QueueAccessMXBean access = FakePort.of(QueueAccessMXBean.class,
                Map.of("Subscription", new SubscriptionQueues("news", "SYSTEM.MANAGED.DURABLE.01", "BOQ", "")));
        jmx.registerMBean(new StandardMBean(access, QueueAccessMXBean.class, true),
                new ObjectName("io.github.backstop:type=QueueAccess,name=\"LP.NEWS\""));
        PortStatus status = new PortStatus(Condition.RECOVERING, PortStatus.State.RECOVERING, PortStatus.Stopper.NOBODY,
                PortStatus.Scope.NONE, Set.of(PortStatus.Wait.CONNECTION, PortStatus.Wait.SUBSCRIPTION), "");
        registerPort(jmx, "LP.NEWS", status.fields());
        StatusDetails details = StatusDetails.read(Map.of("traits", "ORDERED", "failure", "REPLIES is full",
                "failureRemedy", "Empty it.", "refusedMove", "BOQ is full", "moveRemedy", "Raise MAXDEPTH."));
        registerPort(jmx, "LP.CLAIMS", details.fields());
        registerPort(jmx, "LP.QUOTES",
                StatusDetails.read(Map.of("traits", "EXPIRING", "exception", "shop.NoStock")).fields());
        registerPort(jmx, "LP.REFUNDS", StatusDetails.read(Map.of("remedy", "Start the database.")).fields());
        return jmx;
    }

    private static void registerPort(MBeanServer jmx, String name, Map<String, String> status) throws Exception {
        jmx.registerMBean(new StandardMBean(FakePort.of(ListenerPortMXBean.class, Map.of("Status", status)),
                ListenerPortMXBean.class, true),
                new ObjectName("io.github.backstop:type=ListenerPort,name=" + ObjectName.quote(name)));
    }

    private static <T> T answering(Class<T> type, Object reply) {
        return JMX.newMXBeanProxy(FakePort.of(MBeanServerConnection.class, Map.of("Attribute", reply)),
                ObjectName.WILDCARD, type);
    }
}
