// SPDX-License-Identifier: Apache-2.0
package io.github.backstop.fleet.ports;

import io.github.backstop.common.log.Sentences;
import io.github.backstop.port.status.PortStatus.Stopper;

/** A port's state in an operator's words: what it is, and who did it. */
public final class PortStory {

    private PortStory() {
    }

    /** Chooses colour and icon; the word beside them says the same. */
    public static String look(PortView port) {
        return switch (port.condition()) {
            case STALLED -> "stopped";
            case STOPPED -> port.status().stoppedBy().isWanted() ? "idle" : "stopped";
            default -> port.condition().delivers() ? "started" : "changing";
        };
    }

    public static String stoppedBy(Stopper by) {
        return switch (by) {
            case NOBODY -> "";
            case OPERATOR -> "stopped by an operator";
            case POISON -> "stopped by a message at maximumRetries";
            case SEQUENTIAL_FAILURES -> "stopped by too many failures in a row";
            case RECOVERY_EXHAUSTED -> "stopped after it gave up connecting";
            case INITIAL_STATE -> "not started yet (initial state)";
            case NO_PLACE_FOR_MESSAGE -> "stopped, as no queue takes a failed message";
            case CONSUMER_FAILED -> "stopped, as it cannot read its queue";
            case BEAN -> "stopped by its own bean";
            case MEMBER -> "stopped with its cluster, by another server";
            case CONFIGURATION -> "stopped by an invalid setting";
            case CLOSED -> "stopped with its application";
            case ADAPTER_STOPPED -> "stopped with its adapter";
            case UNKNOWN -> "stopped";
        };
    }

    /** What {@link #stoppedBy} has not said already. */
    public static String reason(PortView port) {
        String reason = port.status().stoppedBy() == Stopper.OPERATOR ? "" : port.reason();
        return Sentences.join(reason, port.problem());
    }

    public static String capital(String text) {
        return Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }
}
