// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.port.check.ChannelLimits;
import io.github.backstop.port.check.ChannelUse;
import io.github.backstop.port.check.CheckMXBean;
import io.github.backstop.port.check.Finding;
import io.github.backstop.port.check.ServerReport;
import io.github.backstop.port.management.ListenerPortMXBean;
import io.github.backstop.port.management.OpenSetting;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.management.MBeanServer;

/** What a survey asks of a port, and how to read the answer. */
@FunctionalInterface
public interface PortQuestion<T> {

    /** Makes exactly one call. The survey asks twice: to learn the call, and to have its reply read. */
    T ask(MBeanServer server, String port);

    static PortQuestion<String> adapterId() {
        return of(PortBean.CHECK, CheckMXBean::getAdapterId);
    }

    /** Waits for the queue manager. */
    static PortQuestion<List<Finding>> portFindings() {
        return of(PortBean.CHECK, check -> Arrays.stream(check.checkPort()).map(Finding::ofRow).toList());
    }

    /** Waits for the databases. The ports must have the adapter of the one that is asked. */
    static PortQuestion<ServerReport> serverReport(List<String> ports) {
        return of(PortBean.CHECK, check -> ServerReport.ofRows(check.checkServer(ports.toArray(String[]::new))));
    }

    /** Empty if the port connects through no channel of its own. */
    static PortQuestion<Optional<ChannelUse>> channelUse() {
        return of(PortBean.CHECK,
                check -> Optional.of(check.channelUse()).filter(row -> row.length > 0).map(ChannelUse::ofRow));
    }

    /** Waits for the queue manager. */
    static PortQuestion<ChannelLimits> channelLimits() {
        return of(PortBean.CHECK, check -> ChannelLimits.ofRow(check.channelLimits()));
    }

    static PortQuestion<List<OpenSetting>> settings() {
        return of(PortBean.PORT, ListenerPortMXBean::getSettingsInForce);
    }

    /** Waits briefly for a poll of the port's queues. */
    static PortQuestion<Void> poll() {
        return of(PortBean.PORT, port -> {
            port.refreshWatchedQueues(DepthRefresh.MAX_AGE_MILLIS, DepthRefresh.WAIT_MILLIS);
            return null;
        });
    }

    /** Gives the port with only its name, its destination and its queues as of the last poll. */
    static PortQuestion<PortSignals> queues() {
        return (server, name) -> {
            PortAttributes port = PortAttributes.read(server, name, PortAttributes.QUEUES);
            return new PortSignals(port.view(), Map.of(), Map.of(), null, port.queues());
        };
    }

    /** Makes the port forget a message, and gives whether it knew it. */
    static PortQuestion<Boolean> erase(String messageId) {
        return of(PortBean.PORT, port -> port.eraseMessage(messageId));
    }

    private static <B, T> PortQuestion<T> of(PortBean<B> bean, Function<B, T> call) {
        return (server, port) -> call.apply(bean.proxy(server, port));
    }
}
