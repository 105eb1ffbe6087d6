// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.common.log.LogMessage;
import io.github.backstop.platform.recovery.AwaitedResource;
import io.github.backstop.platform.recovery.Orphans;
import io.github.backstop.platform.recovery.PartialCommits;
import io.github.backstop.platform.recovery.RecoveryWait;
import io.github.backstop.port.management.OpenForecast;
import io.github.backstop.port.management.SavedSettings;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;

/**
 * The listener ports of this server, read from their MXBeans. No class is shared with the resource adapter. All methods
 * with a port's name throw NoSuchElementException when there is no such port, and {@code PortRefusedException}, with
 * the port's words, when it refuses.
 */
public final class Ports {

    private static final String DOMAIN_AND_TYPE = "io.github.backstop:type=ListenerPort,";
    private static final String TEXT = String.class.getName();
    private static final Map<String, String> NEUTRAL_SOURCES =
            Map.of("resource adapter", "all ports", "activation spec", "this port");
    private static final LogMessage UNREADABLE = LogMessage.ofConsole("BSTP0255W",
            "console: the port %s could not be read and is not shown (%s); deploy both parts from one release");

    private final MBeanServer server;

    private interface AttributeSource {
        PortAttributes of(ObjectName port) throws JMException;
    }

    public Ports(MBeanServer server) {
        this.server = server;
    }

    public static Ports ofThisServer() {
        return new Ports(ManagementFactory.getPlatformMBeanServer());
    }

    public List<AwaitedResource> awaitedByRecovery() {
        return RecoveryWait.all(server);
    }

    public List<Orphans> orphans() {
        return Orphans.all(server);
    }

    /** Does not wait for the listing. */
    public void listOrphansAt(String queueManager) {
        Orphans.include(server, queueManager);
    }

    public PartialCommits partialCommits() {
        return new PartialCommits(server);
    }

    public PendingTransactions transactions() {
        return PendingTransactions.of(server);
    }

    /** Returns the names of this server's ports, without reading them. */
    public Set<String> names() {
        return server.queryNames(PortCall.anyOf("ListenerPort"), null).stream()
                .map(port -> port.getKeyProperty("name")).filter(name -> name.startsWith("\"")).map(ObjectName::unquote)
                .collect(Collectors.toSet());
    }

    /** Reads all ports now, and gives the reading that time. */
    public PortsReading readAt(Instant now) {
        return new PortsReading(read(server.queryNames(name("*"), null), this::periodicAttributes, this::signalsOf,
                PortSignals::view), now);
    }

    /** Reads those of these ports that this server has. */
    public List<PortView> named(Collection<String> portNames) {
        return read(own(portNames), PortAttributes::view, Function.identity());
    }

    /** A query is never relayed to another server. */
    private Set<ObjectName> own(Collection<String> portNames) {
        return portNames.stream().map(port -> name("name=" + ObjectName.quote(port)))
                .flatMap(name -> server.queryNames(name, null).stream()).collect(Collectors.toSet());
    }

    /** Every port, by name. */
    public List<PortView> list() {
        return read(server.queryNames(name("*"), null), PortAttributes::view, Function.identity());
    }

    /** The same, for who watches them. */
    public List<PortSignals> signals() {
        return signals(server.queryNames(name("*"), null));
    }

    /** The same for one port. */
    Optional<PortSignals> signals(String portName) {
        return signals(own(List.of(portName))).stream().findFirst();
    }

    private List<PortSignals> signals(Set<ObjectName> names) {
        return read(names, this::signalsOf, PortSignals::view);
    }

    private PortSignals signalsOf(PortAttributes attributes) {
        PortView view = attributes.view();
        Instant since = view.hasMessageInItsWay() ? failingSince(view) : null;
        return new PortSignals(view, attributes.counts("Stops"), attributes.counts("Dispositions"), since,
                attributes.queues(), MemberView.of(server, view.name()));
    }

    private PortAttributes periodicAttributes(ObjectName port) throws JMException {
        return new PortAttributes(server.getAttributes(port, PortAttributes.PERIODIC));
    }

    /** Empty unless the port reads a whole queue manager group. */
    public List<MemberView> members(String port) {
        return MemberView.of(server, port);
    }

    /** As {@link #signals}, with current queue depths if the queue managers answer promptly. */
    public List<PortSignals> withQueues() {
        DepthRefresh.run(server, server.queryNames(name("*"), null));
        return signals();
    }

    /** The same for one port. */
    public PortSignals withQueues(String portName) {
        Set<ObjectName> port = Set.of(name("name=" + ObjectName.quote(portName)));
        DepthRefresh.run(server, port);
        return signals(port).stream().findFirst().orElseThrow(() -> new NoSuchPortException(portName));
    }

    /** As {@link #signals}, with current depths for one port. Asking for all would make it wait for its turn. */
    public List<PortSignals> withQueuesOf(String portName) {
        DepthRefresh.run(server, own(List.of(portName)));
        return signals();
    }

    /** Starts a poll of the port's queues if the last is older, and does not wait for it. */
    public void pollQueues(String portName, Duration maxAge) {
        DepthRefresh.refresh(server, name("name=" + ObjectName.quote(portName)), maxAge.toMillis(), 0);
    }

    /** Returns whether the port takes only some of its queue's messages. */
    public boolean hasSelector(String portName) {
        return setting(portName, "messageSelector").isPresent();
    }

    public Optional<String> subscriptionName(String portName) {
        return setting(portName, "subscriptionName");
    }

    private Optional<String> setting(String portName, String name) {
        try {
            return Stream.of(settings(portName)).filter(setting -> name.equals(setting.get("name")))
                    .map(setting -> String.valueOf(setting.get("value"))).filter(value -> !value.isBlank()).findFirst();
        } catch (NoSuchPortException | PortRefusedException undeployed) {
            return Optional.empty();
        }
    }

    private Instant failingSince(PortView view) {
        Object times = failure(view.name(), view.lastFailedMessageId()).map(known -> known.get("times")).orElse(null);
        return times instanceof String[] all && all.length > 0 ? Instant.parse(all[0]) : null;
    }

    private <T> List<T> read(Set<ObjectName> names, Function<PortAttributes, T> reading, Function<T, PortView> view) {
        return read(names, name -> new PortAttributes(server.getAttributes(name, PortAttributes.NAMES)), reading, view);
    }

    private <T> List<T> read(Set<ObjectName> names, AttributeSource source, Function<PortAttributes, T> reading,
            Function<T, PortView> view) {
        List<T> views = new ArrayList<>();
        for (ObjectName name : names) {
            try {
                views.add(reading.apply(source.of(name)));
            } catch (InstanceNotFoundException undeployedMeanwhile) {
                // it is no port of this server any more
            } catch (JMException | RuntimeException unreadable) {
                UNREADABLE.log(name, unreadable);
            }
        }
        views.sort(Comparator.comparing(view.andThen(PortView::name)));
        return views;
    }

    public PortView view(String portName) {
        return named(List.of(portName)).stream().findFirst().orElseThrow(() -> new NoSuchPortException(portName));
    }

    /** As {@link #view}, but it also reaches a port that only other servers have. */
    public Optional<PortView> find(String portName) {
        return read(Set.of(name("name=" + ObjectName.quote(portName))), PortAttributes::view, Function.identity())
                .stream().findFirst();
    }

    public void start(String portName, String operator) {
        invoke(portName, "start", new Object[] {operator}, TEXT);
    }

    public void stop(String portName, String operator) {
        invoke(portName, "stop", new Object[] {operator}, TEXT);
    }

    public void stopWithFleet(String portName, String operator) {
        invoke(portName, "stopWithFleet", new Object[] {operator}, TEXT);
    }

    public void liftFleetStop(String portName, String operator) {
        invoke(portName, "liftFleetStop", new Object[] {operator}, TEXT);
    }

    /** On each server that was stopped with this one. */
    public void startEverywhere(String portName, String operator) {
        invoke(portName, "startEverywhere", new Object[] {operator}, TEXT);
    }

    /** On each server that stops with this one. */
    public void stopEverywhere(String portName, String operator) {
        invoke(portName, "stopEverywhere", new Object[] {operator}, TEXT);
    }

    /** @param maxAge of what the queue manager has said */
    public OpenForecast forecast(String portName, Duration maxAge) {
        return OpenForecast.from(
                (CompositeData) invoke(portName, "forecast", new Object[] {maxAge.toMillis()}, "long"));
    }

    public SavedSettings saved(String portName) {
        return SavedSettings.from((CompositeData) invoke(portName, "savedSettings", new Object[0]));
    }

    /** Puts the saved settings in force, and returns what was done. Waits for deliveries and the queue manager. */
    public String apply(String portName, String operator) {
        return (String) invoke(portName, "applySettings", new Object[] {operator}, TEXT);
    }

    /** Ends the wait of a paused port. */
    public void tryNow(String portName, String operator) {
        invoke(portName, "tryNow", new Object[] {operator}, TEXT);
    }

    /** Resumes a paused port, whose failures then count against their messages. */
    public void dismissOutage(String portName, String operator) {
        invoke(portName, "dismissOutage", new Object[] {operator}, TEXT);
    }

    public WaitingList waiting(String portName) {
        return WaitingList.read(server, portName);
    }

    /** The same, but lists only what {@link #findWaiting} finds. */
    public WaitingList waiting(String portName, String cause, String text, boolean inCause) {
        WaitingList all = waiting(portName);
        return cause.isEmpty() && text.isEmpty() ? all : new WaitingList(all.counts(),
                findWaiting(portName, cause, text, inCause), all.stopped(), all.paused(), all.groups());
    }

    /**
     * Returns the first 100 matches. An empty string sets no condition.
     *
     * @param inCause whether the user may search the exceptions' texts
     */
    public List<WaitingMessage> findWaiting(String portName, String cause, String text, boolean inCause) {
        Object[] arguments = {cause.isEmpty() ? null : WaitingCounts.classOf(cause), text, inCause};
        return Stream.of((CompositeData[]) invoke(portName, "findWaiting", arguments, TEXT, TEXT, "boolean"))
                .map(WaitingMessage::of).toList();
    }

    /** Returns those that will be moved first. */
    public List<WaitingMessage> listWaiting(String portName, int most) {
        return Stream.of((CompositeData[]) invoke(portName, "listWaiting", new Object[] {most}, "int"))
                .map(WaitingMessage::of).toList();
    }

    /** Has the port retry or move all with this cause that had failed by then, and returns their number. */
    public int endWaiting(String portName, String cause, Instant asOf, boolean move, String operator) {
        Object[] arguments = {WaitingCounts.classOf(cause), asOf.toEpochMilli(), move, operator};
        return (Integer) invoke(portName, "endWaiting", arguments, TEXT, "long", "boolean", TEXT);
    }

    public void removedElsewhere(String portName, String messageId) {
        invoke(portName, "removedElsewhere", new Object[] {messageId}, TEXT);
    }

    public void retryWaiting(String portName, String messageId, String operator) {
        invoke(portName, "retryWaiting", new Object[] {messageId, operator}, TEXT, TEXT);
    }

    public void moveWaiting(String portName, String messageId, String operator) {
        invoke(portName, "moveWaiting", new Object[] {messageId, operator}, TEXT, TEXT);
    }

    /** Why a message failed; empty if the port does not know that it has. */
    public Optional<CompositeData> failure(String portName, String messageId) {
        return Optional.ofNullable((CompositeData) invoke(portName, "getFailure", new Object[] {messageId}, TEXT));
    }

    /** Name, value, source and meaning of each; those of the connection too. */
    public CompositeData[] settings(String portName) {
        return (CompositeData[]) attribute(portName, "SettingsInForce");
    }

    /** Returns a setting's source for readers. A console without ports of its own may serve Spring applications. */
    public String sourceLabel(String source) {
        String neutral = NEUTRAL_SOURCES.get(source);
        return neutral != null && server.queryNames(name("*"), null).isEmpty() ? neutral : source;
    }

    /** The latest first. */
    public CompositeData[] history(String portName) {
        return (CompositeData[]) attribute(portName, "History");
    }

    public CompositeData[] messages(String portName, String place, int most) {
        return (CompositeData[]) invoke(portName, "browseMessages", new Object[] {place, most}, TEXT, "int");
    }

    /** Empty if it is not there, or somebody works on it. */
    public Optional<CompositeData> message(String portName, String place, String messageId, int longestBody) {
        return Optional.ofNullable((CompositeData) invoke(portName, "readMessage",
                new Object[] {place, messageId, longestBody}, TEXT, TEXT, "int"));
    }

    /** What was done, as a sentence. */
    public String handle(String portName, String verb, String place, String messageId, String operator) {
        return (String) invoke(portName, "handleMessage", new Object[] {verb, place, messageId, operator}, TEXT, TEXT,
                TEXT, TEXT);
    }

    private Object attribute(String portName, String attribute) {
        return PortCall.on("ListenerPort", portName, name -> server.getAttribute(name, attribute));
    }

    private Object invoke(String portName, String operation, Object[] arguments, String... signature) {
        return PortCall.on("ListenerPort", portName, name -> server.invoke(name, operation, arguments, signature));
    }

    private static ObjectName name(String keys) {
        try {
            return new ObjectName(DOMAIN_AND_TYPE + keys);
        } catch (MalformedObjectNameException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
