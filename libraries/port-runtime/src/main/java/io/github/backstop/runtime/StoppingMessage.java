// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.event.PortEvent;
import io.github.backstop.port.event.PortEventListener;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.failure.IdSearch;
import io.github.backstop.port.message.QueuedMessages;
import io.github.backstop.port.message.WatchedQueues;
import io.github.backstop.port.state.PortState;
import io.github.backstop.port.state.StoppedBy;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Knows whether the message that has stopped a port is still in its way. An operator's action says that at once, and
 * the watch of the queue finds what others have done. Thread safe.
 */
final class StoppingMessage implements PortEventListener {

    private static final Set<StoppedBy> AT_A_MESSAGE =
            EnumSet.of(StoppedBy.POISON, StoppedBy.SEQUENTIAL_FAILURES, StoppedBy.NO_PLACE_FOR_MESSAGE);

    private final QueuedMessages messages;
    /** Empty after a restart, and if IBM's client has found no place for a message. */
    private volatile String id = "";
    private volatile String reason = "";
    private volatile boolean removed;

    StoppingMessage(QueuedMessages messages) {
        this.messages = messages;
    }

    @Override
    public void onEvent(PortEvent event) {
        PortState state = event.to();
        boolean atMessage = AT_A_MESSAGE.contains(state.stoppedBy());
        if (atMessage && !(event.from() instanceof PortState.Stopping)) {
            id = event.failure().map(FailedDelivery::messageId).orElse("");
            reason = state.sentence().plain();
            removed = false;
        }
        // Until the port has stopped, a delivery may still hide the message.
        Optional<String> sought = atMessage && state instanceof PortState.Stopped ? Optional.of(id) : Optional.empty();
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
        }
    }

    /** @param shown the state that operators see */
    boolean isGone(PortState shown) {
        return shown instanceof PortState.Stopped && AT_A_MESSAGE.contains(shown.stoppedBy())
                && (removed || messages.watchedQueues().filter(WatchedQueues::hasMissedMessage).isPresent());
    }
}
