// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.port.check.ChannelLimits;
import io.github.backstop.port.check.ChannelUse;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.ServerReport;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.management.AttributeList;
import javax.management.MBeanServer;
import javax.management.openmbean.CompositeData;

/**
 * What a survey asks of one of a port's MXBeans, and how to read the answer.
 *
 * @param type      of the MXBean
 * @param method    of {@link MBeanServer}
 * @param arguments those after the MXBean's name
 */
public record PortQuestion<T>(String type, String method, List<Object> arguments, Function<Object, T> reader) {
    private static final String CHECK = "Check";
    private static final String PORT = "ListenerPort";

    public static PortQuestion<String> adapterId() {
        return new PortQuestion<>(CHECK, "getAttribute", List.of("AdapterId"), String.class::cast);
    }

    /** Waits for the queue manager. */
    public static PortQuestion<List<Finding>> portFindings() {
        return check("checkPort", PortQuestion::findings);
    }

    /** Waits for the databases. The ports must have the adapter of the one that is asked. */
    public static PortQuestion<ServerReport> serverReport(List<String> ports) {
        Object[] values = {ports.toArray(String[]::new)};
        String[] signature = {String[].class.getName()};
        return new PortQuestion<>(CHECK, "invoke", List.of("checkServer", values, signature),
                rows -> ServerReport.ofRows((String[][]) rows));
    }

    /** Empty if the port connects through no channel of its own. */
    public static PortQuestion<Optional<ChannelUse>> channelUse() {
        return check("channelUse", answer -> row(answer).map(ChannelUse::ofRow));
    }

    /** Waits for the queue manager. */
    public static PortQuestion<ChannelLimits> channelLimits() {
        return check("channelLimits", answer -> ChannelLimits.ofRow((String[]) answer));
    }

    /** As {@link Ports#settings}. */
    public static PortQuestion<CompositeData[]> settings() {
        return new PortQuestion<>(PORT, "getAttribute", List.of("SettingsInForce"), CompositeData[].class::cast);
    }

    /** Waits briefly for a poll of the port's queues. */
    public static PortQuestion<Void> poll() {
        Object[] values = {DepthRefresh.MAX_AGE_MILLIS, DepthRefresh.WAIT_MILLIS};
        String[] signature = {"long", "long"};
        return new PortQuestion<>(PORT, "invoke", List.of("refreshWatchedQueues", values, signature), Void.class::cast);
    }

    /** Gives the port with only its name, its destination and its queues as of the last poll. */
    public static PortQuestion<PortSignals> queues() {
        Object names = new String[] {"Name", "Destination", "WatchedQueues"};
        return new PortQuestion<>(PORT, "getAttributes", List.of(names), answer -> {
            PortAttributes port = new PortAttributes((AttributeList) answer);
            return new PortSignals(port.view(), Map.of(), Map.of(), null, port.queues());
        });
    }

    /** Makes the port forget a message, and gives whether it knew it. */
    public static PortQuestion<Boolean> erase(String messageId) {
        Object[] values = {messageId};
        String[] signature = {String.class.getName()};
        return new PortQuestion<>(PORT, "invoke", List.of("eraseMessage", values, signature), Boolean.class::cast);
    }

    private static <T> PortQuestion<T> check(String operation, Function<Object, T> reader) {
        return new PortQuestion<>(CHECK, "invoke", List.of(operation, new Object[0], new String[0]), reader);
    }

    private static List<Finding> findings(Object rows) {
        return Arrays.stream((String[][]) rows).map(Finding::ofRow).toList();
    }

    private static Optional<String[]> row(Object answer) {
        return Optional.of((String[]) answer).filter(row -> row.length > 0);
    }
}
