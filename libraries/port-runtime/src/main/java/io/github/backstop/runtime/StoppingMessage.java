// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.event.PortEvent;
import io.github.backstop.port.event.PortEventListener;
import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.port.message.QueuedMessages;
import io.github.backstop.port.message.WatchedQueues;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import io.github.backstop.runtime.retention.LeftState;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Knows whether the message that has stopped a port is still in its way. An operator's action says that at once, and
 * the watch of the queue finds what others have done. Thread safe.
 */
final class StoppingMessage implements PortEventListener {

    private static final Set<StoppedBy> AT_A_MESSAGE =
            EnumSet.of(StoppedBy.POISON, StoppedBy.SEQUENTIAL_FAILURES, StoppedBy.NO_PLACE_FOR_MESSAGE);

    private final QueuedMessages messages;
    /** Empty if IBM's client has found no place for a message, and for a stop that 0.14.0 has saved. */
    private volatile String id = "";
    private volatile String reason = "";
    private volatile boolean removed;
    /** For the coming event, which repeats a stop from before a restart. */
    private final AtomicReference<LeftState.Message> saved = new AtomicReference<>(LeftState.Message.NONE);
    private volatile Runnable removalListener = () -> { };

    StoppingMessage(QueuedMessages messages) {
        this.messages = messages;
    }

    @Override
    public void onEvent(PortEvent event) {
        PortState state = event.to();
        if (AT_A_MESSAGE.contains(state.stoppedBy()) && !(event.from() instanceof PortState.Stopping)) {
            id = event.messageId();
            reason = state.sentence().plain();
            removed = saved.getAndSet(LeftState.Message.NONE).removed();
        }
        // Until the port has stopped, a delivery may still hide the message.
        Optional<String> sought = isAtMessage(state) ? Optional.of(id) : Optional.empty();
        messages.watchedQueues().ifPresent(watch -> watch.lookFor(sought));
    }

    /**
     * An operator has taken a message from its place on the input queue.
     *
     * @param lastFailed the id of the port's last failure, which stands in if the stop names no message
     */
    void removed(String name, String lastFailed) {
        String taken = IdSearch.whole(name);
        if (id.isEmpty() ? taken.equals(lastFailed) || Sentence.names(reason, taken) : taken.equals(id)) {
            removed = true;
            removalListener.run();
        }
    }

    void whenRemoved(Runnable listener) {
        removalListener = listener;
    }

    /** Adds what a restart would otherwise forget. */
    LeftState addTo(LeftState left) {
        return AT_A_MESSAGE.contains(left.by()) ? left.at(new LeftState.Message(id, removed)) : left;
    }

    /** Call it before the port enters that stop again. */
    void resume(LeftState left) {
        saved.set(left.message());
    }

    /** @param shown the state that operators see */
    boolean isGone(PortState shown) {
        return isAtMessage(shown)
                && (removed || messages.watchedQueues().filter(WatchedQueues::hasMissedMessage).isPresent());
    }

    boolean isOutOfReach(PortState shown) {
        return isAtMessage(shown) && !messages.reachesInput();
    }

    private static boolean isAtMessage(PortState state) {
        return state instanceof PortState.Stopped && AT_A_MESSAGE.contains(state.stoppedBy());
    }
}
