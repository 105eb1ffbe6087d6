// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.ra.lifecycle;

import io.github.backstop.port.explain.SituationProperties.Subscription;
import io.github.backstop.runtime.Activation;
import io.github.backstop.runtime.Delegate;
import io.github.backstop.runtime.HostControl;
import io.github.backstop.runtime.ListenerPort;
import io.github.backstop.runtime.PortValues;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Keeps a port that delivers in order from overtaking a delivery that has outlasted drainTimeout, at a start and after
 * a redeployment. Its consumer stays closed meanwhile, since an open one would pick the next message. Thread safe.
 */
public final class LateDeliveries {
    private static final String REASON = "a delivery from before the last stop is still running, and the port waits "
            + "for its end to keep the order";

    /** By name, and guarded by this. Only a running delivery keeps a closed port, and its application, in memory. */
    private final Map<String, Set<ListenerPort>> ports = new HashMap<>();

    /** @param admitted whether the bean's gate is open */
    public Delegate awaitedBy(Delegate consumer, Supplier<ListenerPort> port, BooleanSupplier admitted) {
        return new DelayedConsumer(consumer, admitted) {
            @Override
            boolean awaitTurn(Activation activation) throws ExecutionException, InterruptedException {
                ListenerPort own = port.get();
                List<ListenerPort> lives = withNameOf(own);
                BooleanSupplier ended = () -> lives.stream().map(HostControl::new)
                        .noneMatch(HostControl::hasEarlierDelivery);
                if (ended.getAsBoolean() || !couldOvertake(own, activation)) {
                    return true;
                }
                LifecycleMessage.AWAITS_DELIVERY.log(own.identity().name(), REASON);
                return waitUntil(ended, activation, REASON);
            }
        };
    }

    /**
     * After a lost connection the provider has returned the message, and a pause has its own rule. A non-durable
     * subscriber would miss publications while it waits.
     */
    private static boolean couldOvertake(ListenerPort port, Activation activation) {
        boolean afterStop = !activation.isRecovery() && !activation.isTrial();
        return afterStop && activation.mode().deliversInOrder()
                && new PortValues(port).subscription() != Subscription.NON_DURABLE;
    }

    private synchronized List<ListenerPort> withNameOf(ListenerPort port) {
        Set<ListenerPort> lives = ports.computeIfAbsent(port.identity().name(),
                name -> Collections.newSetFromMap(new WeakHashMap<>()));
        lives.add(port);
        return List.copyOf(lives);
    }
}
