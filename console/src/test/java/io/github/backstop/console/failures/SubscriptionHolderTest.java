// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ibm.mq.MQTopic;
import io.github.backstop.fleet.member.Fleet;
import io.github.backstop.fleet.member.TestServer;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.QueueAccessMXBean;
import io.github.backstop.port.status.SubscriptionQueues;
import io.github.backstop.ra.server.Ports;
import java.lang.reflect.Proxy;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import javax.management.JMException;
import javax.management.JMX;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import org.junit.jupiter.api.Test;

/** Two servers have one clientId, so only one at a time holds the durable subscription. */
class SubscriptionHolderTest extends FleetIncident {
    private static final String PORT = "LP.NEWS";

    private ListenerPortMXBean subscriber(int threshold, String retryFor) throws Exception {
        queueManager.mqsc("""
                DEFINE QMODEL(NEWS.MODEL) DEFTYPE(PERMDYN) BOTHRESH(%d) BOQNAME(BOQ)
                DEFINE TOPIC(NEWS) TOPICSTR('NEWS') MDURMDL(NEWS.MODEL)
                """.formatted(threshold));
        activate("NEWS", spec -> {
            subscribe(spec, "NEWS", "news");
            spec.setMaximumRetries("-1");
            spec.setRetryFor(retryFor);
            spec.setRecoveryInterval("1");
            spec.setRecoveryRetries("600");
        });
        return Ports.awaitState(PORT, "STARTED");
    }

    @Test
    void aPortThatLosesItsSubscriptionBetweenTwoAttemptsRecoversWithNothingRetrying() throws Exception {
        ListenerPortMXBean port = subscriber(0, "600");
        sender.publish("NEWS", Sender.text("news"));
        MQTopic held = await().ignoreExceptions()
                .until(() -> new Copies(sender).hold("NEWS", "news"), MQTopic::isOpen);

        await().untilAsserted(() -> assertThat(port.getStatus()).containsEntry("condition", "RECOVERING")
                .containsEntry("waitsFor", "CONNECTION,SUBSCRIPTION"));
        assertThat(port.getReason()).contains("another consumer has the subscription", "2429");
        assertThat(port.getWaitingMessages()).isEmpty();

        fixed = true;
        held.close();
        await().until(() -> processed.equals(List.of("news")));
    }

    @Test
    void everyConsoleAsksTheHolder() throws Exception {
        subscriber(1, "0");
        sender.publish("NEWS", Sender.text("first"));
        sender.publish("NEWS", Sender.text("second"));
        awaitDepth("BOQ", 2);
        fixed = true;
        Iterator<FailedMessage> rows = list(MessageQuery.ALL).iterator();
        try (TestServer standby = server("standby", lockedOut());
                TestServer console = TestServer.start("console", POSTGRES, directory)) {
            await().until(() -> console.send("GET /ports/" + PORT).contains("RECOVERING")); // now its usual choice
            try (Fleet holder = join()) {
                await().until(() -> holder.servers(PORT).size() == 2 && console.fleet.servers(PORT).size() == 2);
                for (TestServer asked : List.of(standby, console)) {
                    String id = rows.next().id();
                    await().untilAsserted(() ->
                            assertThat(asked.send("GET /failed-messages?scope=fleet")).contains(id));
                    assertThat(asked.send("POST /ports/" + PORT + "/messages/" + id + "/resend?place=BACKOUT"))
                            .startsWith("200");
                }
            }
        }
        await().until(() -> processed.size() == 2);
    }

    /** IBM's client allows a clientId once in a JVM, so this server shows the real port as if it had got 2429. */
    private static MBeanServer lockedOut() throws JMException {
        MBeanServer jmx = MBeanServerFactory.newMBeanServer();
        mirror(jmx, "ListenerPort", ListenerPortMXBean.class, Map.of("getState", "RECOVERING", "getDelivered", 0L,
                "getStatus", Map.of("condition", "RECOVERING", "state", "RECOVERING", "waitsFor",
                        "CONNECTION,SUBSCRIPTION"), "handleMessage", "nothing", "resendMessage", "nothing"));
        mirror(jmx, "QueueAccess", QueueAccessMXBean.class,
                Map.of("getSubscription", new SubscriptionQueues("NEWS", "", "", "the port has not subscribed")));
        return jmx;
    }

    private static <T> void mirror(MBeanServer jmx, String type, Class<T> view, Map<String, Object> answers)
            throws JMException {
        ObjectName name = new ObjectName("io.github.backstop:type=" + type + ",name=" + ObjectName.quote(PORT));
        T real = JMX.newMXBeanProxy(MBEANS, name, view);
        jmx.registerMBean(new StandardMBean(view.cast(Proxy.newProxyInstance(view.getClassLoader(),
                new Class<?>[] {view}, (self, method, arguments) -> answers.containsKey(method.getName())
                        ? answers.get(method.getName()) : method.invoke(real, arguments))), view, true), name);
    }
}
