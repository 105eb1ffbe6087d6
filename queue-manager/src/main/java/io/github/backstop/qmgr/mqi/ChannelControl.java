// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.qmgr.mqi;

import io.github.backstop.formats.ReasonCode;
import io.github.backstop.qmgr.call.ChannelInstance;
import io.github.backstop.qmgr.command.ChannelStop;
import io.github.backstop.qmgr.command.Control;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** START CHANNEL, STOP CHANNEL and STOP CONN. */
final class ChannelControl implements Control {

    /** How long clients of a quiescing channel have to leave (IBM Documentation, "Stopping MQI channels"). */
    private static final int GRACE_SECONDS = 5;

    private final ScheduledExecutorService timer;
    private final Channels channels;
    private final Collection<Connection> connections;

    ChannelControl(Channels channels, Collection<Connection> connections, ScheduledExecutorService timer) {
        this.timer = timer;
        this.channels = channels;
        this.connections = connections;
    }

    @Override
    public void startChannel(String name) {
        // Clients would share a quiescing socket for their new connections, and be refused on it.
        channels.running(name, null).stream().filter(ChannelInstance::quiescing).map(ChannelInstance::hangUp).toList()
                .forEach(CompletableFuture::join);
        channels.admit(name);
    }

    @Override
    public boolean stopChannel(ChannelStop stop) {
        if (!stop.inactive()) {
            channels.close(stop.name());
        }
        // At the other end of a server-connection channel is no queue manager.
        List<ChannelInstance> instances = stop.partner() == null ? channels.running(stop.name(), stop.address())
                : List.of();
        for (ChannelInstance instance : instances) {
            if (stop.quiesce()) {
                instance.quiesce();
                connections.stream().filter(connection -> connection.request().instance() == instance)
                        .forEach(c -> c.quiesce(ReasonCode.CONNECTION_QUIESCING));
                timer.schedule(instance::cut, GRACE_SECONDS, TimeUnit.SECONDS);
            } else {
                instance.cut();
            }
        }
        return !instances.isEmpty();
    }

    @Override
    public boolean stopConnection(String id) {
        for (Connection connection : connections) {
            if (HexFormat.of().withUpperCase().formatHex(connection.id()).endsWith(id)) {
                connection.breakOff();
                return true;
            }
        }
        return false;
    }
}
