// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.port.management.OpenForecast;
import io.github.backstop.port.management.OpenWaitingGroup;
import io.github.backstop.port.management.SavedSettings;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** A port in an MBean server of the test's own. */
public final class FakePort {

    public final List<String> asked = new CopyOnWriteArrayList<>();
    public volatile RuntimeException refusal;
    private final Map<String, Object> attributes = Collections.synchronizedMap(new HashMap<>());
    private final Map<String, String> statusFields = new ConcurrentHashMap<>();
    private boolean obeys;

    public FakePort(String name, String state) {
        with("Name", name).with("State", state).with("StateSince", "2026-01-02T03:04:05Z");
    }

    /** With something in each attribute, and with a message. */
    public static FakePort full(String name) {
        PortMXBean.Message message = of(PortMXBean.Message.class, Map.of("MessageId", "ID:4711", "BackoutCount", 3,
                "PutTime", "2026-01-02T03:04:05Z", "Priority", 4, "Persistent", true, "Length", 12, "Format", "MQSTR",
                "Origin", "REFUNDS"));
        return new FakePort(name, "STOPPED").with("StoppedBy", "POISON").with("Reason", "after 3 failed deliveries")
                .with("LastFailedMessageId", "ID:4711").with("LastFailedDeliveryCount", 3)
                .with("LastFailure", "shop.NoStock: sold out").with("LastFailureTime", "2026-01-02T03:04:05Z")
                .with("Settings", Map.of("maximumRetries", "3")).with("Cluster", "member payara1, topic T: connected")
                .with("SettingsInForce", new PortMXBean.Setting[] {of(PortMXBean.Setting.class, Map.of("Name",
                        "maximumRetries", "Value", "3", "Source", "admin object", "Meaning", "How often.",
                        "Unit", ""))})
                .with("History", new PortMXBean.HistoryEntry[] {of(PortMXBean.HistoryEntry.class, Map.of("At",
                        "2026-01-02T03:04:05Z", "Id", "BSTP0012W", "Text", "stopped after 3 failed deliveries",
                        "MessageId", "ID:4711", "Operator", "", "Detail", ""))})
                .with("Failure", of(PortMXBean.Failure.class, Map.of("MessageId", "ID:4711", "DeliveryCount", 3,
                        "Cause", "shop.NoStock: sold out", "Times", new String[] {"2026-01-02T03:04:05Z"})))
                .with("WaitingMessages", new PortMXBean.Waiting[] {of(PortMXBean.Waiting.class, Map.of("MessageId",
                        "ID:4711", "Cause", "shop.NoStock: sold out", "Failures", 3, "Since", "2026-01-02T03:04:02Z",
                        "FailedSeconds", 3L, "NextRetry", "2026-01-02T03:04:09Z", "MovesAt", "2026-01-02T03:19:02Z"))})
                .with("WaitingGroups", List.of(new OpenWaitingGroup("5c1e0f6a9b2d3c47", 1, "2026-01-02T03:19:02Z",
                        "shop.NoStock", "shop.Work.on(Work.java:11)", "", false, "shop.NoStock: sold out", "")))
                .with("forecast", new OpenForecast("The port stops.", "counted", 3, 0, 0, -1, 0, "", 0))
                .with("savedSettings", new SavedSettings(
                        List.of(new SavedSettings.SavedValue("maximumRetries", "5", "3", "")), "", "Edit it."))
                .with("browseMessages", new PortMXBean.Message[] {message})
                .with("readMessage", of(PortMXBean.Content.class, Map.of("Message", message, "Headers",
                        Map.of("Priority", "4"), "Body", "two of them", "Text", true, "Whole", true)));
    }

    /** Waiting for its database. */
    public static FakePort paused(String name) {
        String cause = "java.sql.SQLException: <db> refused";
        return new FakePort(name, "RECOVERING").with("Paused", true).with("PausedSince", "2026-01-02T03:00:00Z")
                .with("PauseCause", cause).with("NextAttempt", "2026-01-02T03:05:05Z").with("Outages", 2L)
                .with("Reason", "paused by an outage; cause: " + cause + "; attempt 5 follows after 60 s");
    }

    /** An object of the interface whose getters answer these values. */
    public static <T> T of(Class<T> type, Map<String, Object> values) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type},
                (self, method, arguments) -> values.getOrDefault(method.getName().replaceFirst("get|is", ""),
                        method.isDefault() ? InvocationHandler.invokeDefault(self, method) : null)));
    }

    public FakePort with(String attribute, Object value) {
        attributes.put(attribute, value);
        return this;
    }

    /** Sets a field of {@code Status} that no other attribute shows. */
    public FakePort withStatus(String field, String value) {
        statusFields.put(field, value);
        return this;
    }

    /** Watches this one queue, on a broker without a name. The capacity is -1 if it is unknown. */
    public FakePort watching(String place, String queue, long depth, long capacity, String oldestPutTime) {
        Map<String, Object> sample = new HashMap<>(Map.of("Place", place, "Queue", queue, "BaseQueue", queue,
                "Depth", depth, "Capacity", capacity, "OldestPutTime", oldestPutTime));
        sample.putAll(Map.of("QueueManager", "", "QueueManagerId", "", "Capped", false,
                "SampledAt", Instant.now().toString(), "FirstExpiry", ""));
        return with("WatchedQueues", new PortMXBean.Sample[] {of(PortMXBean.Sample.class, sample)});
    }

    /** Changes its state when it is started or stopped. */
    public FakePort obeying() {
        obeys = true;
        return this;
    }

    public FakePort in(MBeanServer server) throws Exception {
        PortMXBean bean = (PortMXBean) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {PortMXBean.class}, (self, method, arguments) -> answer(method.getName(),
                        method.getReturnType(), arguments));
        server.registerMBean(new StandardMBean(bean, PortMXBean.class, true), new ObjectName(
                "io.github.backstop:type=ListenerPort,name=" + ObjectName.quote((String) attributes.get("Name"))));
        return this;
    }

    private Object answer(String method, Class<?> type, Object[] arguments) {
        if (method.startsWith("is")) {
            return attributes.getOrDefault(method.substring("is".length()), false);
        }
        if (method.equals("getStatus")) {
            Map<String, String> status = new FakeStatus(attributes).fields();
            status.putAll(statusFields);
            return status;
        }
        if (method.equals("eraseMessage")) {
            return false;
        }
        if (method.equals("getCondition")) {
            return new FakeStatus(attributes).condition().name();
        }
        if (type.isRecord()) {
            return Objects.requireNonNull(attributes.get(method), "the port has no such value");
        }
        if (!method.startsWith("get")) {
            asked.add(method + Arrays.toString(arguments));
            if (refusal != null) {
                throw refusal;
            }
        }
        if (obeys && method.matches("start|stop|stopWithFleet|liftFleetStop")) {
            boolean stop = method.startsWith("stop");
            with("StoppedBy", stop ? "OPERATOR" : "").with("State", stop ? "STOPPED" : "STARTED");
        }
        if (method.equals("handleMessage")) {
            return "message " + arguments[2] + " was handled";
        }
        Object value = attributes.get(method.startsWith("get") ? method.substring("get".length()) : method);
        if (value != null || type == void.class || type.isInterface() && type != Map.class) {
            return value;
        }
        if (type.isArray()) {
            return Array.newInstance(type.getComponentType(), 0);
        }
        return type == long.class ? (Object) 0L : type == int.class ? (Object) 0 : type == Map.class ? Map.of() : "";
    }
}
