// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.port.state.PortState;
import io.github.backstop.runtime.retention.LeftState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What a program that runs a port itself may do with it, beyond what a server does. Thread safe. */
public final class HostControl {
    private final GuardedState guarded;
    private final Consumer consumer;
    private final OperatorStops stops;

    public HostControl(ListenerPort port) {
        guarded = port.guarded;
        consumer = port.consumer;
        stops = new OperatorStops(port);
    }

    /** Returns whether the fleet member in this JVM knows of a stop of that port on all servers. */
    public static boolean isStoppedEverywhere(String port) {
        return !FirstStart.stoppedEverywhereBy(port).isEmpty();
    }

    /** As {@link ListenerPort#stop}, for a stop of all servers. A port that is stopped for good keeps its own stop. */
    public CompletableFuture<PortState> stopWithFleet(String operator) {
        return guarded.change(() -> stops.stopWithFleet(operator)).copy();
    }

    /** Ends a stop of all servers, and no other. */
    public CompletableFuture<PortState> liftFleetStop() {
        return guarded.change(stops::liftFleetStop).copy();
    }

    /** Returns the state with which to open a port that takes this one's place. */
    public LeftState leftState() {
        return guarded.read(() -> guarded.stoppingMessage.addTo(LeftState.of(guarded.state()))
                .withFleet(guarded.isFleetStop(guarded.state())));
    }

    /** Makes a started port read its settings and open its consumer again. Deliveries in flight go on. */
    public void reopen() {
        guarded.change(() -> {
            if (guarded.state().kind() == PortState.Kind.STARTED) {
                consumer.reopen();
            }
        });
    }

    /** Returns whether a bean still has a message from a consumer that has been closed. */
    public boolean hasEarlierDelivery() {
        return guarded.read(() -> guarded.deliveries.holding()
                .anyMatch(delivery -> delivery.hasReachedBean() && delivery.activation != consumer.current()));
    }

    /** With true, only the journal gets the texts of the exceptions of failed deliveries. */
    public void hideExceptionTexts(boolean hide) {
        guarded.deliveries.hidesTexts = hide;
    }

    /** Returns what last ended a connection or an attempt to connect. */
    public Optional<Throwable> connectionFailure() {
        return Optional.ofNullable(guarded.read(() -> guarded.connectionFailure));
    }
}
