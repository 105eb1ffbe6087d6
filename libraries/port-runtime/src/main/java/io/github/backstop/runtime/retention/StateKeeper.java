// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime.retention;

import io.github.backstop.port.config.StateRetention;
import io.github.backstop.port.event.PortEvent;
import io.github.backstop.port.event.PortEventListener;
import java.util.function.Supplier;

/**
 * Remembers what a port's transitions mean for its later starts. Told of them one after the other.
 *
 * @deprecated It saves automatic starts too. Give the memory to the port's builder instead.
 */
@Deprecated
public final class StateKeeper implements PortEventListener {
    private final StateMemory memory;
    private final Supplier<StateRetention> retention;
    private LeftState last;

    public StateKeeper(StateMemory memory, Supplier<StateRetention> retention) {
        this.memory = memory;
        this.retention = retention;
    }

    @Override
    public synchronized void onEvent(PortEvent event) {
        LeftState.of(event.to(), retention.get()).filter(left -> !left.meansTheSameAs(last)).ifPresent(left -> {
            last = left;
            memory.remember(left);
        });
    }
}
