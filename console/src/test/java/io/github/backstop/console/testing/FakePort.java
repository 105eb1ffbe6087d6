// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.console.testing;

import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.MessageFailure;
import io.github.backstop.port.management.OpenForecast;
import io.github.backstop.port.management.OpenHistoryEntry;
import io.github.backstop.port.management.OpenMessage;
import io.github.backstop.port.management.OpenMessageContent;
import io.github.backstop.port.management.OpenQueueSample;
import io.github.backstop.port.management.OpenSetting;
import io.github.backstop.port.management.OpenWaitingGroup;
import io.github.backstop.port.management.OpenWaitingMessage;
import io.github.backstop.port.management.SavedSettings;
import io.github.backstop.port.message.MessagePlace;
import io.github.backstop.port.message.QueueDepth;
import io.github.backstop.port.message.QueueSample;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** A port in an MBean server of the test's own. */
public final class FakePort {
    private static final Map<Class<?>, Object> EMPTY =
            Map.of(long.class, 0L, int.class, 0, Map.class, Map.of(), List.class, List.of(), String.class, "");

    public final List<String> asked = new CopyOnWriteArrayList<>();
    public final AtomicInteger statusReads = new AtomicInteger();
    public volatile RuntimeException refusal;
    private final Map<String, Object> attributes = Collections.synchronizedMap(new HashMap<>());
    private final Map<String, String> statusFields = new ConcurrentHashMap<>();
    private boolean obeys;

    public FakePort(String name, String state) {
        with("Name", name).with("State", state).with("StateSince", "2026-01-02T03:04:05Z");
    }

    /** With something in each attribute, and with a message. */
    public static FakePort full(String name) {
        OpenMessage message = new OpenMessage("ID:4711", 3, "2026-01-02T03:04:05Z", 4, true, 12, "MQSTR", "REFUNDS");
        return new FakePort(name, "STOPPED").with("StoppedBy", "POISON").with("Reason", "after 3 failed deliveries")
                .with("LastFailedMessageId", "ID:4711").with("LastFailedDeliveryCount", 3)
                .with("LastFailure", "shop.NoStock: sold out").with("LastFailureTime", "2026-01-02T03:04:05Z")
                .with("Settings", Map.of("maximumRetries", "3")).with("Cluster", "member payara1, topic T: connected")
                .with("SettingsInForce",
                        List.of(new OpenSetting("maximumRetries", "3", "admin object", "How often.", "")))
                .with("History", List.of(new OpenHistoryEntry("2026-01-02T03:04:05Z", "BSTP0012W",
                        "stopped after 3 failed deliveries", "ID:4711", "")))
                .with("Failure",
                        new MessageFailure("ID:4711", 3, "shop.NoStock: sold out", List.of("2026-01-02T03:04:05Z")))
                .with("WaitingMessages", List.of(new OpenWaitingMessage("ID:4711", "shop.NoStock: sold out", 3,
                        "2026-01-02T03:04:02Z", 3, "2026-01-02T03:04:09Z", "2026-01-02T03:19:02Z")))
                .with("WaitingGroups", List.of(new OpenWaitingGroup("5c1e0f6a9b2d3c47", 1, "2026-01-02T03:19:02Z",
                        "shop.NoStock", "shop.Work.on(Work.java:11)", "", false, "shop.NoStock: sold out", "")))
                .with("forecast", new OpenForecast("The port stops.", "counted", 3, 0, 0, -1, 0, "", 0))
                .with("savedSettings", new SavedSettings(
                        List.of(new SavedSettings.SavedValue("maximumRetries", "5", "3", "")), "", "Edit it."))
                .with("browseMessages", List.of(message))
                .with("readMessage",
                        new OpenMessageContent(message, Map.of("Priority", "4"), "two of them", true, true));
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
        QueueDepth seen = new QueueDepth(MessagePlace.of(place), queue, depth,
                oldestPutTime.isEmpty() ? null : Instant.parse(oldestPutTime));
        return with("WatchedQueues", List.of(new OpenQueueSample(
                new QueueSample(seen, queue, "", "", false, Instant.now(), capacity, Optional.empty()))));
    }

    /** Changes its state when it is started or stopped. */
    public FakePort obeying() {
        obeys = true;
        return this;
    }

    public FakePort in(MBeanServer server) throws Exception {
        ListenerPortMXBean bean = (ListenerPortMXBean) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {ListenerPortMXBean.class},
                (self, method, arguments) -> answer(method.getName(), method.getReturnType(), arguments));
        server.registerMBean(new StandardMBean(bean, ListenerPortMXBean.class, true), new ObjectName(
                "io.github.backstop:type=ListenerPort,name=" + ObjectName.quote((String) attributes.get("Name"))));
        return this;
    }

    private Object answer(String method, Class<?> type, Object[] arguments) {
        if (method.startsWith("is")) {
            return attributes.getOrDefault(method.substring("is".length()), false);
        }
        if (method.equals("getStatus")) {
            statusReads.incrementAndGet();
            Map<String, String> status = new FakeStatus(attributes).fields();
            status.putAll(statusFields);
            return status;
        }
        if (method.equals("eraseMessage")) {
            return false;
        }
        if (method.equals("refreshWatchedQueues")) {
            return null;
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
        return value != null ? value : EMPTY.get(type);
    }
}
