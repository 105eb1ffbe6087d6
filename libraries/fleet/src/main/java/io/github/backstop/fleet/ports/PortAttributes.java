// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.fleet.text.ShortText;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenQueueSample;
import io.github.backstop.port.status.Condition;
import io.github.backstop.port.status.FailingMessages;
import io.github.backstop.port.status.Fault;
import io.github.backstop.port.status.PortStatus;
import io.github.backstop.port.status.PortStatus.State;
import io.github.backstop.port.status.StatusDetails;
import io.github.backstop.port.status.StatusDetails.Trait;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.JMException;
import javax.management.JMRuntimeException;
import javax.management.MBeanServer;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;

/**
 * Many attributes of a port from one call, where a proxy would make one call for each. JMX leaves out those whose
 * getter fails, and the rest is still shown.
 */
final class PortAttributes {

    static final String[] NAMES = {"Status", "FailingCount", "FirstMove",
        "LongestDeliverySeconds", "Name", "State", "StateSince", "StoppedBy", "Reason", "Advice", "Application",
        "Destination", "Delivered", "Committed", "RolledBack", "MaximumRetries", "MaximumSessions", "ActiveSessions",
        "LastFailedMessageId", "LastFailedDeliveryCount", "LastFailure", "LastFailureTime", "Engine",
        "EngineReason", "Consumer", "Moved", "MovedByOperators", "LastMovedMessageId", "LastMove", "Settings",
        "Stops", "Dispositions", "WatchedQueues", "Cluster", "Problem", "Stalled",
        "Starting", "Paused", "PausedSince", "PauseCause", "NextAttempt", "Outages", "FailuresByCause",
        "ProcessingTimes", "ProcessingMicros", "WaitingCauses", "Standby", "AttemptProblem",
        "Subscription", "UnknownDepths"};
    /** Only pages and metrics show these. */
    private static final Set<String> NOT_PERIODIC = Set.of("Settings", "Stops", "Dispositions", "FailuresByCause",
            "ProcessingTimes");
    static final String[] PERIODIC = Stream.of(NAMES).filter(name -> !NOT_PERIODIC.contains(name))
            .toArray(String[]::new);
    static final String[] WAITING = {"Status", "WaitingCauses", "WaitingMessages", "WaitingGroups"};
    static final String[] QUEUES = {"Name", "Destination", "WatchedQueues"};
    private static final String ORDER_KEY = "keepOrder";

    private final Map<String, Object> values = new HashMap<>();

    PortAttributes(AttributeList attributes) {
        for (Attribute attribute : attributes.asList()) {
            values.put(attribute.getName(), attribute.getValue());
        }
    }

    static PortAttributes read(MBeanServer server, String port, String[] names) {
        try {
            return new PortAttributes(server.getAttributes(PortBean.PORT.name(port), names));
        } catch (JMException | JMRuntimeException e) {
            throw PortBean.failure(port, e);
        }
    }

    PortView view() {
        Map<String, String> fields = texts("Status");
        PortStatus status = PortStatus.read(fields);
        Map<String, String> settings = texts("Settings");
        return new PortView(whole("Name"), status, details(status, fields), text("StateSince"),
                fields.getOrDefault(PortStatus.PLAIN_REASON, text("Reason")), text("Advice"),
                Fault.read(fields, "missingQueue", "missingQueueRemedy"), text("Application"), text("Destination"),
                number("Delivered"), number("Committed"),
                number("RolledBack"), number("MaximumRetries"), number("MaximumSessions"), number("ActiveSessions"),
                text("LastFailedMessageId"), number("LastFailedDeliveryCount"), text("LastFailure"),
                text("LastFailureTime"), new MoverView(text("Engine"), text("EngineReason"), text("Consumer"),
                number("Moved"), number("MovedByOperators"), text("LastMovedMessageId"), text("LastMove")),
                text("Cluster"), settings,
                fields.getOrDefault(PortStatus.PLAIN_PROBLEM, text("Problem")),
                flag("Stalled"), flag("Standby"), flag("Starting"),
                new PauseView(flag("Paused"), text("PausedSince"), text("PauseCause"), text("NextAttempt"),
                        number("Outages"), text("AttemptProblem")),
                new DeliveryFigures(counts("FailuresByCause"), counts("ProcessingTimes"), number("ProcessingMicros")),
                WaitingCounts.of(counts("WaitingCauses")),
                FailingMessages.of(number("FailingCount"), text("FirstMove")),
                Duration.ofSeconds(number("LongestDeliverySeconds")), text("Subscription"), text("UnknownDepths"));
    }

    private PortStatus status() {
        return PortStatus.read(texts("Status"));
    }

    /** Adds what other attributes say. */
    private StatusDetails details(PortStatus status, Map<String, String> fields) {
        StatusDetails given = StatusDetails.read(fields);
        Set<Trait> traits = new HashSet<>(given.traits());
        if (text("Subscription").equals("NON_DURABLE")) {
            traits.add(Trait.NON_DURABLE);
        }
        String keepOrder = fields.get(ORDER_KEY);
        if (status.condition() == Condition.RETRYING || "true".equals(keepOrder)) {
            traits.add(Trait.ORDERED);
        }
        return new StatusDetails(traits, given.fault(), given.failure(), given.refusedMove(),
                given.has(Trait.NO_BACKOUT_QUEUE) ? given.limits().movingTo(deadLetterQueue()) : given.limits(),
                given.exception(), given.outline(), given.suspect());
    }

    private String deadLetterQueue() {
        return queues().stream().filter(queue -> queue.place().equals("DEAD_LETTER")).map(QueueSignal::queue)
                .findFirst().orElse("");
    }

    WaitingList waitingList() {
        return new WaitingList(WaitingCounts.of(counts("WaitingCauses")),
                list(ListenerPortMXBean::getWaitingMessages, WaitingMessage::of),
                Set.of(State.STOPPING, State.STOPPED).contains(status().state()),
                status().condition() == Condition.PAUSED, list(ListenerPortMXBean::getWaitingGroups, WaitingGroup::of));
    }

    /** Has a proxy convert what was read, without another call of the port. */
    private <T, R> List<R> list(Function<ListenerPortMXBean, List<T>> getter, Function<T, R> view) {
        MBeanServer read = PortBean.serverOf((self, getAttribute, arguments) -> values.get((String) arguments[1]));
        List<T> rows = getter.apply(PortBean.PORT.proxy(read, whole("Name")));
        return rows == null ? List.of() : rows.stream().map(view).toList();
    }

    String text(String name) {
        return ShortText.cut(whole(name));
    }

    // a port is found again by its name
    private String whole(String name) {
        Object value = values.get(name);
        return value == null ? "" : value.toString();
    }

    boolean flag(String name) {
        return Boolean.TRUE.equals(values.get(name));
    }

    private long number(String name) {
        return values.get(name) instanceof Number number ? number.longValue() : 0;
    }

    /** Empty for a port that does not watch them. */
    List<QueueSignal> queues() {
        return values.get("WatchedQueues") instanceof CompositeData[] queues
                ? Stream.of(queues).map(OpenQueueSample::from).map(QueueSignal::of).toList() : List.of();
    }

    /** Empty for a port that does not count them. */
    Map<String, Long> counts(String name) {
        Map<String, Long> counts = new TreeMap<>();
        if (values.get(name) instanceof TabularData rows) {
            for (Object row : rows.values()) {
                CompositeData entry = (CompositeData) row;
                counts.put(String.valueOf(entry.get("key")), ((Number) entry.get("value")).longValue());
            }
        }
        return counts;
    }

    private Map<String, String> texts(String name) {
        Map<String, String> texts = new TreeMap<>();
        if (values.get(name) instanceof TabularData rows) {
            for (Object row : rows.values()) {
                CompositeData entry = (CompositeData) row;
                texts.put(String.valueOf(entry.get("key")), ShortText.cut(String.valueOf(entry.get("value"))));
            }
        }
        return texts;
    }
}
