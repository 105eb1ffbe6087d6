// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.runtime;

import io.github.backstop.common.privacy.Sentence;
import io.github.backstop.port.failure.FailedDelivery;
import io.github.backstop.port.state.PortState;

/** Makes a port forget the texts about one message. What it decides by stays: classes, counts and clocks. */
record Erasure(GuardedState guarded, PortOutages outages, PortHistory history, SavedState saved) {

    /** Returns whether there was anything to forget. */
    boolean of(String messageId) {
        boolean inState = guarded.read(() -> {
            outages.pause().filter(pause -> pause.last.messageId().equals(messageId))
                    .ifPresent(pause -> pause.last = pause.last.withoutTexts());
            guarded.deliveries.eraseTexts(messageId);
            return fromState(messageId);
        });
        boolean inFailures = guarded.deliveries.record.eraseTexts(messageId);
        boolean inHistory = history.erase(messageId);
        saved.erase(messageId);
        return inState || inFailures || inHistory;
    }

    private boolean fromState(String messageId) {
        PortState state = guarded.state();
        Sentence reason = state instanceof PortState.Stopped stopped ? stopped.why() : state.sentence();
        boolean failed = guarded.failureBehindState.filter(one -> one.messageId().equals(messageId)).isPresent();
        if (failed) {
            guarded.failureBehindState = guarded.failureBehindState.map(FailedDelivery::withoutTexts);
        } else if (guarded.failureBehindState.isPresent() || !isAbout(reason, messageId)) {
            return false;
        }
        return reason.eraseQuote();
    }

    private static boolean isAbout(Sentence reason, String messageId) {
        return reason.messageId().isEmpty() ? Sentence.names(reason.plain(), messageId)
                : reason.messageId().equals(messageId);
    }
}
