// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.port.status.StopWording;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * An operator's stop of this server alone, or of the whole fleet. Only the fleet's can be lifted from elsewhere, so it
 * never replaces the other, and the other always replaces it. Call the methods under the port's lock.
 */
record OperatorStops(ListenerPort port, GuardedState guarded, Consumer consumer) {
    private static final String HERE = "an operator stopped it";

    OperatorStops(ListenerPort port) {
        this(port, port.guarded, port.consumer);
    }

    CompletableFuture<PortState> stopHere() {
        if (guarded.state() instanceof PortState.Stopping) {
            return afterTheDrain(this::stopHere);
        }
        boolean replaces = guarded.isFleetStop(guarded.state());
        guarded.stoppedByFleet = false;
        return replaces ? consumer.beginCancel(StoppedBy.OPERATOR, Sentence.of(HERE))
                : port.stop(StoppedBy.OPERATOR, HERE);
    }

    CompletableFuture<PortState> stopWithFleet(String operator) {
        if (guarded.state() instanceof PortState.Stopping) {
            return afterTheDrain(() -> stopWithFleet(operator));
        }
        if (guarded.state().stoppedBy() != StoppedBy.OPERATOR || consumer.isStartUnderWay()) {
            guarded.stoppedByFleet = true;
        }
        return port.stop(StoppedBy.OPERATOR, StopWording.ofAllServers(operator));
    }

    /** Only then is it known whether the earlier stop would end by itself. A start that was faster wins. */
    private CompletableFuture<PortState> afterTheDrain(Supplier<CompletableFuture<PortState>> stop) {
        return consumer.stopping().thenCompose(ended -> guarded.change(() ->
                guarded.state() instanceof PortState.Stopped && !consumer.isStartUnderWay() ? stop.get()
                        : CompletableFuture.completedFuture(ended)));
    }

    /** The port begins as it would have without that stop, which may be with an earlier stop of its own. */
    CompletableFuture<PortState> liftFleetStop() {
        PortState state = guarded.state();
        if (!(state instanceof PortState.Stopped) || !guarded.isFleetStop(state) || port.isClosed()) {
            return CompletableFuture.completedFuture(state);
        }
        consumer.first.fleetStopLifted();
        return consumer.beginFirst(null);
    }
}
